apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
  - disruption-budget.yaml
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
      - {op: replace, path: /spec/replicas, value: 2}
      - {op: add, path: /spec/template/spec/volumes/-, value: {name: data, emptyDir: {}}}
      - op: add
        path: /spec/template/spec/topologySpreadConstraints
        value:
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
            labelSelector:
              matchLabels: {app.kubernetes.io/name: closedloopd}
