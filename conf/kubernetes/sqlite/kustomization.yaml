apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
images:
  - {name: closedloopd, newName: example.com/closedloopd, newTag: 0.9.0}
# Without a hash in its name, a changed ConfigMap reloads the daemon instead of restarting it.
configMapGenerator:
  - name: closedloopd
    files: [closedloopd.conf, people.csv]
    options: {disableNameSuffixHash: true}
patches:
  - target: {kind: StatefulSet}
    patch: |
      - op: add
        path: /spec/volumeClaimTemplates
        value:
          # Block storage: SQLite is refused on network file systems such as NFS.
          - metadata: {name: data}
            spec:
              accessModes: [ReadWriteOnce]
              resources:
                requests: {storage: 10Gi}
