/* notice_tbl.h - every message of the log: symbol, priority, MESSAGE_ID, subject, cause, what to do. The journal's catalog,
 * the advice in status and docs/reference/problems.md are made of it; tests/lint/notices checks it.
 *
 * The subject begins the line in the log, in lower case and without a full stop. Cause and cure are sentences, for
 * somebody who was woken by it: what is wrong and whose fault it is; what to do, or "Nothing." A row that was released
 * keeps its id; a new one gets a fresh one: systemd-id128 new */
#pragma once

#define NOTICES(X) \
        /* ---- how the service comes and goes */ \
        X(READY, NOTICE, "fe70269521d44e91bdd7d68586f042c0", \
          "the service is ready", \
          "The daemon has opened its database and is listening. Kafka may not be connected yet.", \
          "No action is needed.") \
        X(STOPPING, NOTICE, "1927bf4d075e49c5ad79e5cef34ec4d9", \
          "the service is stopping", \
          "A stop was requested by systemctl or a signal.", \
          "No action is needed. Pending transactions and deliveries in progress are completed first.") \
        X(STOP_LATE, WARNING, "4dc5230863504e119b155b74c2992746", \
          "shutdown timed out waiting for a transaction", \
          "The database was still busy at shutdown, usually because of a slow disk.", \
          "Nothing is lost: the transaction is rolled back and its records are consumed again. If this recurs, " \
          "check disk latency with iostat -x 5.") \
        X(START_FAILED, ERR, "56043c0425534da4877a6549fa9be16d", \
          "the service cannot start", \
          "A required resource is unavailable; the log line names it.", \
          "Fix that problem, then run systemctl restart closedloopd.") \
        X(LOOP_FAILED, ERR, "f8c7f6e48c12457f8c820455383853cc", \
          "the event loop failed", \
          "A system call failed, usually for lack of memory or file descriptors.", \
          "systemd restarts the daemon. If this recurs, check the memory and task counts in systemctl status " \
          "closedloopd, and report the problem with the preceding log lines.") \
        /* ---- configuration */ \
        X(CONFIG_REFUSED, ERR, "4d832014d0e64420ab56e4ede77126a0", \
          "the configuration was rejected", \
          "The configuration has errors, each listed with its file and line. The daemon does not start.", \
          "Fix the errors, check with closedloopd -t, then run systemctl start closedloopd.") \
        X(RELOADED, NOTICE, "cda0c26801dc4b2f9d9d3753b57e0319", \
          "configuration reloaded", \
          "A reload was requested and the new configuration is active.", \
          "No action is needed.") \
        X(RELOAD_REFUSED, ERR, "6243f23e9d4f4086948c2ac01e505288", \
          "reload failed; keeping the previous configuration", \
          "The new configuration has errors, or it removes so much that an exported file may be truncated.", \
          "Fix the files, check with closedloopctl reload --plan, then run closedloopctl reload. Add --yes to " \
          "confirm a large change. For a new credential that only root can read, run systemctl restart closedloopd " \
          "instead.") \
        X(CATCH_ALL_LEFT, WARNING, "101bcad8697d438db0392f8185cd74a1", \
          "the catch-all owner is unknown or has left", \
          "The catch-all owner, who gets the cases that match no other route, is not currently in people.csv. These " \
          "cases go to their manager or, failing that, to an operator.", \
          "Name another owner in the last route of closedloopd.conf, then run closedloopctl reload.") \
        X(OPERATORS_LEFT, WARNING, "cf2de85e498d417dbc6fd7239c552cf5", \
          "all operators have left", \
          "None of the configured operators is currently in people.csv. Problems are reported to their manager or, " \
          "failing that, to the catch-all owner.", \
          "Add a current employee to operators in closedloopd.conf, then run closedloopctl reload.") \
        X(ROW_FAULTY, NOTICE, "cb81e3489f9a4765aad51767724fd044", \
          "a configuration entry is invalid", \
          "The entry is skipped or replaced by a fallback. The rest of the configuration applies.", \
          "Correct that line, or its source if the file is generated, and reload. closedloopctl reload --plan lists " \
          "every invalid entry.") \
        X(HOLIDAYS_END, NOTICE, "0c0860f5f2864473b339d44c8b050293", \
          "a holiday calendar needs new dates", \
          "Holidays after the end of the file count as working days, so cases escalate on them.", \
          "Add the coming year to the file, or remove the file from the configuration, and reload. " \
          "For a calendar in holidays/, upgrade closedloopd or run holidays/make.") \
        X(ROTA_ENDS, NOTICE, "2ab86c0c42f2482592bfad942e12316f", \
          "the duty rota needs new shifts", \
          "With nobody on duty, a complaint waits for its owner, even beyond its deadline.", \
          "Add the coming shifts to the file, and reload.") \
        X(DUTY_UNATTENDED, NOTICE, "166a16043f534a77a0ceb4fd6fb8cbfd", \
          "a shift of duty has nobody", \
          "A complaint in that time waits for its owner, even beyond its deadline.", \
          "Give the shift to somebody who is not away, in the rota or in duty.who, and reload.") \
        X(STORIES_FAIL, WARNING, "308a56e4ff924b9d9c5e2ba955117a2a", \
          "started with failing scenario tests", \
          "The active configuration fails a scenario test in stories.d. Until that test passes again, it does not " \
          "block reloads.", \
          "Ask the programme manager to correct the rules or the scenario. closedloopctl test runs the tests.") \
        X(PART_KEPT, ERR, "0960029d4dab4cafa8644b1e8aae0cab", \
          "the configuration was partly rejected", \
          "The daemon started with the last accepted version of the rejected part.", \
          "Fix the listed problems, then run closedloopctl reload.") \
        X(CONFIG_DIFFERS, WARNING, "988a52799beb439d98aeeeebd6beab62", \
          "local configuration differs from the cluster's", \
          "A change becomes active only when every running instance has it. Files are not copied between machines. " \
          "Alerts are still being sent.", \
          "Deploy the same files to all machines and run closedloopctl reload on each. closedloopctl status shows " \
          "the version of each instance.") \
        X(CONFIG_FOLLOWED, INFO, "ef6f48caea6842c9aaec7b48e2270596", \
          "new cluster configuration activated", \
          "All running instances have the same new files and switched to them together.", \
          "No action is needed.") \
        X(CONFIG_APART, ERR, "88d6890465f24cf08ad33f1f28894486", \
          "cannot load the cluster's configuration", \
          "The active configuration uses a secret that is missing here, or an option unknown to this version. This " \
          "instance exits and the others take over its work.", \
          "Install the missing secret or version. The daemon restarts every few seconds, and uses its local files " \
          "if no other instance is running.") \
        X(INSTANCE_UNWELL, WARNING, "8b37ceaf6fab4810adf76105edb598aa", \
          "another instance is unhealthy", \
          "That instance has recorded a problem in the database.", \
          "Run closedloopctl status on that machine.") \
        X(RESTART_NEEDED, WARNING, "ee176a08641e45c689cd25e3d204c65f", \
          "a restart is needed to apply a change", \
          "A reload changed options that are read only at startup, or a credential that only root can read has " \
          "changed.", \
          "Run systemctl restart closedloopd. No data is lost in a restart.") \
        X(CREDENTIALS_UNLOADABLE, WARNING, "a8921a5d41194e09b8e38769bcac66b0", \
          "the service would not start again", \
          "The credentials directory has a file that systemd refuses, because of its name or its size. systemd " \
          "then fails the next start with status 243/CREDENTIALS, even if nothing uses the file.", \
          "Rename the file or move it elsewhere before the next restart or boot. A name must be ASCII without a " \
          "colon, and all files together at most 1 MiB.") \
        X(CONTROL_GROUP_UNKNOWN, WARNING, "22ae45ec266547579781d4bc36bfc8e8", \
          "the group of the control socket does not exist", \
          "control.group names an unknown system group. Only root and the daemon's user can use closedloopctl.", \
          "Create the group (systemd-sysusers creates the default one) or change control.group, then restart.") \
        X(CONTROL_GROUP_DENIED, WARNING, "b986385db181451ab3724afd86f7da82", \
          "cannot set the group of the control socket", \
          "The daemon's user is not a member of control.group. Only root and that user can use closedloopctl.", \
          "Add the user to the group or set Group= in the unit, then restart.") \
        X(LISTEN_FAILED, ERR, "779c785fc24f4dd2b2141fc1be45b123", \
          "the service cannot listen", \
          "Another process is using the port or control socket named in the log line.", \
          "Find it with ss -ltnp (ports) or ss -lxp (sockets). Stop it or configure another address, then restart.") \
        /* ---- clock */ \
        X(CLOCK_APART, WARNING, "e5df9a1496774594bad659a605629583", \
          "this machine's clock differs from the database's", \
          "All instances use the database's clock. If that clock is correct, only this machine's log timestamps are" \
          " wrong.", \
          "Check timedatectl here and on the database server.") \
        X(DATABASE_CLOCK, WARNING, "e5c7d1d3fd484fb8adaa3ff8ababa092", \
          "the database server's clock may be wrong", \
          "The database clock jumped by more than clock.step, or a standby with a different time took over. " \
          "Reminders and escalations are held for at most clock.hold; alerts are still sent.", \
          "Check timedatectl on the database server. Correct the clock, or confirm it with closedloopctl clock " \
          "trust on any instance.") \
        X(DATABASE_CHANGED, ERR, "95c9b1aecb944b8fa380104f2eccbe9b", \
          "the database has lost committed transactions", \
          "The database was restored, or failed over to a standby that was behind. The daemon has stopped to avoid " \
          "sending notifications based on lost data.", \
          "systemd restarts the daemon. docs/operations/high-availability.md describes what is missing after such a loss.") \
        X(CLOCK_DOUBT, WARNING, "e77a4252afb94a728a194c563c53cb11", \
          "this machine's clock may be wrong", \
          "The unsynchronised clock jumped by more than clock.step, or after a boot it is behind or far ahead of " \
          "the latest time in the database. Reminders and escalations are held for at most clock.hold; alerts are " \
          "still " \
          "sent.", \
          "Check timedatectl. Correct the clock, preferably with systemd-timesyncd or chrony, or confirm it with " \
          "closedloopctl clock trust.") \
        X(CLOCK_AGAIN, NOTICE, "490499f1878242ad8d6a415882e812ec", \
          "this machine's clock is trusted again", \
          "The clock was synchronised, set back or confirmed by an operator, or clock.hold has passed.", \
          "Held notifications are now sent, marked as late. If nobody corrected the clock, check timedatectl.") \
        X(CLOCK_SET, NOTICE, "6765f8b6c83641eca0f434f6b0127dfa", \
          "this machine's clock was adjusted", \
          "Time synchronisation stepped the clock by more than clock.step.", \
          "If this recurs, look for the cause of the drift with journalctl -u systemd-timesyncd or journalctl -u " \
          "chrony.") \
        /* ---- store */ \
        X(STORE_TAKEN, ERR, "efbf8a2060744de1bb594d56b12e42c9", \
          "the database is locked by another process", \
          "A second closedloopd or another tool has the database file open.", \
          "Find the process with fuser -v FILE and stop it. While the daemon runs, use closedloopctl or query a " \
          "backup.") \
        X(STORE_DAMAGED, ERR, "613e9db930bf4261a4f767db7a0515e3", \
          "the database is corrupt", \
          "The database file is corrupt because of a disk or memory fault, or a write by another program. The " \
          "daemon has stopped without changing the file.", \
          "Check journalctl -k for disk errors. Run closedloopd --restore BACKUP, which keeps the corrupt file, and" \
          " start the daemon. Responses still in Kafka are consumed again and open the same cases.") \
        X(STORE_FAILED, ERR, "1dcd5b856fed4edaac4b885a904bbf62", \
          "database I/O error", \
          "Reading or writing the database file failed. The daemon has stopped to avoid sending notifications for " \
          "uncommitted data.", \
          "Committed data is safe and systemd restarts the daemon. Check journalctl -k for disk errors; if this " \
          "recurs, move the database to another disk.") \
        X(STORE_REFUSED, ERR, "c37b13061fbf47228e2344868bc340e5", \
          "the database cannot be used", \
          "The database is from a newer version, has the wrong owner or permissions, is on a network file system, " \
          "or conflicts with the configuration. The log line says which.", \
          "Reinstall the newer version, restore a backup from before the upgrade, fix the owner and mode, or give " \
          "the changed policy a new version.") \
        X(FAILURE_UNREPORTED, WARNING, "7084c652f78e493ba2236cf0a1efef28", \
          "could not notify operators that the daemon has stopped", \
          "The channel failed, or the stamp file that limits this notification to one a day could not be written.", \
          "Fix the database error that the log shows before this line. Also set up external monitoring; see " \
          "docs/operations/monitoring.md.") \
        X(STORE_WAITING, ERR, "6a5137d6be964af19871e97bbdcc5aa1", \
          "the database is not writable", \
          "Consuming is paused, and new responses stay in Kafka.", \
          "Fix the cause shown by closedloopctl status. The write is retried every 5 seconds.") \
        X(STORE_HANGS, ERR, "dba703881dcf4e74a0a73f1f63f7038d", \
          "the database is not responding", \
          "Disk I/O is hanging, or PostgreSQL is not responding or is waiting for its standby. Processing is paused" \
          " and nothing is lost.", \
          "Check journalctl -k and iostat -x 5, or PostgreSQL's pg_stat_activity and pg_stat_replication. " \
          "Processing resumes when the database responds; otherwise the " \
          "watchdog restarts the daemon after a minute.") \
        X(STORE_LOW, ERR, "b435a9e715b84fe4b44c0772f3e0dac3", \
          "the database's disk is full", \
          "The reserve file (store.ballast) was released, so actions, notifications and escalations continue while " \
          "its space lasts. Consuming is paused, and new responses stay in Kafka.", \
          "Free at least twice store.ballast on the database's file system. Consuming then resumes automatically.") \
        X(STORE_AGAIN, NOTICE, "84dc9f238f9f4284a5c58362c0910d73", \
          "the database is writable again", \
          "The database has recovered and processing has resumed.", \
          "No action is needed.") \
        X(ERASURES_REAPPLIED, NOTICE, "5b0c1d6e8a7f4c39b2e4f1a09d63c7e2", \
          "erasures and unsubscriptions reapplied", \
          "They were missing from the database, usually because it was restored. They were applied before anything " \
          "was sent.", \
          "No action is needed.") \
        X(ERASURE_JOURNAL_UNREADABLE, WARNING, "3497a4ddd54c4397a84175a216f33d0b", \
          "could not read the erasure journal", \
          "The file is kept as erasures.txt.unreadable, and a new one is written from the database. If the database " \
          "was restored, erasures since its backup are missing.", \
          "After a restore: stop the service, make the file readable, rename it to erasures.txt, and start the service. " \
          "Otherwise delete it.") \
        X(RESTORED, WARNING, "9f48037fefaa4c6caeb156792a2b2add", \
          "database restore detected", \
          "The database is a backup or a lagging standby, or was replaced by an empty one. Responses are read again, " \
          "so alerts may be repeated under different case numbers.", \
          "Re-enter the lost actions and manually opened cases, and repeat the erasures if the log line says so. " \
          "Check any systems that store case numbers.") \
        X(STORE_BACKED_UP, NOTICE, "5c1f0b7d2e9a4c63a8d47e10b6f3925e", \
          "database backed up before a schema upgrade", \
          "The previous release cannot open the upgraded SQLite file, but it can restore this copy. " \
          "The copy is deleted after 30 days.", \
          "No action is needed.") \
        X(COPY_DELETED, INFO, "c41219d231134a708d63b6d32537672a", \
          "expired database copy deleted", \
          "The copy that a schema upgrade or a restore made is kept for 30 days.", \
          "No action is needed.") \
        X(COPY_NOT_DELETED, WARNING, "08a11e0671f04550856eddff6032662f", \
          "could not delete an expired database copy", \
          "The copy that a schema upgrade or a restore made is over 30 days old, and may hold erased customers. " \
          "The daemon tries again every minute.", \
          "Fix the cause that the log line names, or delete the file.") \
        X(STORE_CHECKED, INFO, "b675c3990f444016ba1b7ad0a75449d8", \
          "database integrity check finished", \
          "The background integrity check found no corruption.", \
          "No action is needed.") \
        X(CUSTOMER_FORGOTTEN, NOTICE, "fd3c2d1e5511458fa4d448dd999257e7", \
          "customer data erased", \
          "The user in the log line ran closedloopctl forget. The customer's identity is not logged.", \
          "Remove the external copies that the command listed. Repeat the command after restoring an older backup.") \
        X(BACKUP_MADE, NOTICE, "7522a31c1a7a4086896400826ebc5a8a", \
          "database backup completed", \
          "The requested backup was written and verified.", \
          "Copy the backup to another disk.") \
        X(BACKUP_FAILED, ERR, "1ba4f619e4d240e6a02a158099ed5bec", \
          "a database backup failed", \
          "The target file already exists, its directory is full or not writable (the unit allows only " \
          "/var/lib/closedloop), or the copy is corrupt. The daemon keeps running. Only a failed backup to " \
          "backup.directory makes the service unhealthy. If closedloopctl backup FILE fails, the command and the " \
          "log report it.", \
          "Fix the cause and run closedloopctl backup. A corrupt copy means a corrupt database: check " \
          "journalctl -k and restore the last good backup.") \
        /* ---- Kafka */ \
        X(KAFKA_AGAIN, NOTICE, "a852057fcb5640269e72643a15b54f22", \
          "Kafka is healthy", \
          "The brokers are responding and every partition is being consumed.", \
          "No action is needed.") \
        X(KAFKA_UNREACHABLE, WARNING, "ffb685423dcc440d95d05515780651c0", \
          "Kafka cannot be reached", \
          "No broker in kafka.brokers is responding. The brokers are down or blocked by the network or a firewall.", \
          "Test the connection with nc -vz HOST PORT. The daemon keeps retrying, and loses nothing within the " \
          "topic's retention.") \
        X(KAFKA_DNS, WARNING, "0ff61c33153547b0b6c09cb8412d523c", \
          "cannot resolve a Kafka broker's host name", \
          "DNS has no address for a host in kafka.brokers or for a host that a broker advertises.", \
          "Check with getent hosts NAME. Fix kafka.brokers, DNS or the broker's advertised.listeners.") \
        X(KAFKA_TLS, WARNING, "d090a7b6d0754179acb728f2128a81ca", \
          "TLS connection to Kafka failed", \
          "The certificate is untrusted, expired or issued for another name, or only one side uses TLS.", \
          "Check security.protocol and ssl.ca.location in kafka.properties. openssl s_client -connect HOST:PORT " \
          "shows the broker's certificate. With mutual TLS, also check that ssl.certificate.location has not expired; " \
          "renew it in place and reload.") \
        X(KAFKA_AUTH, WARNING, "7ef923711f654d5999f1180d9ed9bbe4", \
          "Kafka authentication failed", \
          "The broker rejected the credentials or mechanism. Kafka 3.8.0 and 4.x also reject SCRAM from librdkafka " \
          "before 2.6.1, such as Debian 12's, even with the right password.", \
          "Check kafka.oauth or the password file, then reload; a change of sasl.username or sasl.mechanism needs a" \
          " restart. PLAIN over TLS avoids the SCRAM incompatibility.") \
        X(KAFKA_ACL, WARNING, "75a2860e5546426caaf4f54128e61d64", \
          "Kafka authorization failed", \
          "The user is authenticated but has no permission to read a topic.", \
          "Grant READ and DESCRIBE on the topic in the log line. The daemon keeps retrying.") \
        X(KAFKA_NO_TOPIC, WARNING, "1a50bc5280b14e91ac367bf2d887e576", \
          "a Kafka topic does not exist", \
          "A source or kafka.acts names a topic that the cluster does not have.", \
          "Correct the name in sources.d or create the topic. " \
          "A new topic is consumed according to source.start, and kafka.acts " \
          "from the beginning.") \
        X(KAFKA_OFFSET_GONE, ERR, "fb4bd9f531d84418aec647e344603a7d", \
          "Kafka offset out of range", \
          "The next record expired before it was consumed, or the topic was recreated. After cluster accept, this " \
          "also affects kafka.acts and sources without an ID field, whose records could be processed twice.", \
          "Choose where to resume with closedloopctl partition TOPIC PARTITION --from beginning|end|OFFSET. " \
          "Longer retention prevents expiry.") \
        X(KAFKA_TOPIC_REPLACED, ERR, "65df521fbfea4b5eb41891e81b28339b", \
          "a Kafka topic was recreated or truncated", \
          "The last consumed offset now holds a different record or none, so the stored offsets are invalid and the" \
          " partition is paused.", \
          "Find out what happened to the topic, then run closedloopctl partition TOPIC PARTITION --from beginning " \
          "for each partition. If the source has no ID field, responses that were already processed trigger alerts " \
          "again.") \
        X(KAFKA_OTHER_CLUSTER, ERR, "14bfec6d1d4444b5b203ff3963e059ca", \
          "Kafka cluster ID has changed", \
          "The stored offsets belong to a different cluster from the one in kafka.brokers. Nothing is consumed.", \
          "Correct kafka.brokers. If the cluster was replaced on purpose, run closedloopctl cluster accept, " \
          "which finds the offsets on the new cluster.") \
        X(KAFKA_STUCK, WARNING, "e439e3be1b6b4e43af3c124a9ef12957", \
          "a Kafka partition is stalled", \
          "The partition has unread records, but the client returns neither records nor errors.", \
          "The daemon reassigns the partition and then recreates the client. If the stall lasts several minutes, " \
          "restart " \
          "the daemon and report the output of closedloopctl status.") \
        X(KAFKA_UNREADABLE, ERR, "6cbf7234330744ec8b5a83ae856aa89f", \
          "a Kafka partition cannot be read", \
          "The broker returns a batch that has a wrong checksum or exceeds the client's size limit.", \
          "Ask the Kafka administrators to check the partition. The daemon keeps retrying and consumes the other " \
          "partitions.") \
        X(KAFKA_RESTART_FAILED, ERR, "b95c31e050084f86be1b546af4306581", \
          "could not restart the Kafka consumer", \
          "Creating the client failed, usually for lack of memory or file descriptors.", \
          "Run systemctl restart closedloopd. If this recurs, report it with the preceding log lines.") \
        X(PARTITION_REFUSED, ERR, "a48cc120bcf54420b84ead6271f72721", \
          "a partition could not be assigned", \
          "The Kafka client rejected the assignment of one partition.", \
          "The daemon retries. If closedloopctl status still shows the partition as stalled, restart the daemon.") \
        X(GAP, ERR, "3a65839e46424bdc9d81006c7da14241", \
          "records expired before they were read", \
          "The daemon was down or behind for longer than the topic's retention. Those responses are lost." \
          " Consuming continues after the gap.", \
          "The SQL view v_gap lists every gap. Resend those responses if you can, and increase the topic's" \
          " retention. Then run closedloopctl audit --dismiss.") \
        X(PARTITION_PLACED, NOTICE, "4dca1ba360934c03bf3e977297379a2e", \
          "partition offset set by an operator", \
          "An operator ran closedloopctl partition or cluster accept.", \
          "No action is needed.") \
        X(ANCHOR_UNVERIFIED, INFO, "c129f04aa1144155a06acd96cf803381", \
          "cannot verify that a topic is unchanged", \
          "The last consumed record has expired or was compacted away. Consuming continues.", \
          "No action is needed.") \
        X(PARTITION_NEW, INFO, "866fb74774cb458db0ca580a7d77ffc5", \
          "reading a new partition", \
          "A topic was added to the configuration or has gained partitions. The log line gives the start offset.", \
          "No action is needed.") \
        X(OFFSET_CONFLICT, WARNING, "99d8f4aeb66b478a870b014b1adebe8c", \
          "stored offset changed by another process", \
          "Another instance or a manual edit changed the offset. Uncommitted records are discarded and consumed " \
          "again from the stored offset.", \
          "A single occurrence is harmless. If this recurs, make sure that all instances use the same kafka.group.") \
        X(PARTITIONS_GIVEN, INFO, "e8f83de7040e48fe8069f11bb4f24609", \
          "consumer group rebalanced", \
          "An instance joined or left, or the topics changed. The log line gives this instance's partition count.", \
          "No action is needed. An instance without partitions still does all other work.") \
        X(PARTITIONS_LOST, WARNING, "0ace23a15d244d93a6efd72cea9561c2", \
          "this instance has released its partitions", \
          "The log line gives the reason. The next owner of the partitions consumes any uncommitted records again.", \
          "The instance rejoins automatically. If this recurs, check the machine's load and network.") \
        X(PARTITIONS_UNREAD, ERR, "715119229bf34ab59d4f9817d9588699", \
          "some partitions are not assigned to any instance", \
          "An unrelated consumer, such as a test installation, uses the same kafka.group and holds these " \
          "partitions. Their responses stay unread in Kafka.", \
          "Move that consumer to another group. kafka-consumer-groups --describe --members shows its host.") \
        X(KAFKA_NOT_STARTED, ERR, "74d0c79b5bbd48a693667ddc75f95e23", \
          "a partition is not being read", \
          "The broker has not replied to the offset request that precedes the first fetch.", \
          "Check the connection to the partition leader at its advertised address. The daemon keeps retrying and " \
          "skips nothing.") \
        X(KAFKA_TRANSACTION, WARNING, "bc17824abf564a3cb4238bd9f6de90c9", \
          "an open Kafka transaction is blocking responses", \
          "A producer has neither committed nor aborted a transaction. This blocks all later records in the " \
          "partition, including those from other producers.", \
          "Find the producer with kafka-transactions.sh describe-producers or find-hanging. If long transactions " \
          "are normal here, raise kafka.blocked_after.") \
        X(SCHEMA_REGISTRY, ERR, "45f3573411ff493c9d87417495a4922c", \
          "the Schema Registry is unavailable", \
          "A record needs a schema that is not cached. Its partition is paused, and nothing is lost.", \
          "Check the URL, login and CA in kafka.schema_registry, and proxy.no_proxy. The daemon keeps retrying.") \
        X(SCHEMA_ID_AMBIGUOUS, WARNING, "7519079865a8456aa54810e6f64c44b4", \
          "a schema ID names two different schemas", \
          "An 8-byte prefix is read as Apicurio's global ID. If it is a content ID, values may be misread.", \
          "Set kafka.schema_registry.apicurio_ids to the kind that the producers write.") \
        X(MOSTLY_UNREADABLE, WARNING, "144ad887924b483189178552435861eb", \
          "most records are unreadable", \
          "Over half of a source's latest records cannot be decoded or have no ID, so dissatisfied customers among " \
          "them trigger no alerts.", \
          "List the reasons with closedloopctl dead-letters. Fix the source or the producer, then run closedloopctl" \
          " replay --all.") \
        X(POLL_FAILED, WARNING, "bfeb56427151472dab8090a4c2b8934c", \
          "could not poll a survey platform", \
          "The platform rejected the request or is unreachable, its pages do not match the source's poll options, " \
          "or Kafka rejected the responses.", \
          "Fix the reported error, then reload. The responses stay on " \
          "the platform, and the next complete poll fetches them.") \
        X(POLL_RECOVERED, NOTICE, "bf951518a2d24f1caad68dd87813dbc2", \
          "survey platform polling has recovered", \
          "A poll has fetched all responses since the last complete one.", \
          "No action is needed.") \
        X(POLL_RECHECK_FAILED, WARNING, "d6224c5bc5864e689d513f0f5f1ebea9", \
          "the daily recheck of a survey platform is incomplete", \
          "Regular polls continue, but a response that the platform listed late may be missing.", \
          "The next recheck is within a day. If the daily request limit is reached, request larger pages or lower " \
          "max_age.") \
        X(WEBHOOK_REFUSED, WARNING, "ef2a8767487c4ab3b05903fdb4e502bb", \
          "a survey webhook was rejected", \
          "The response did not reach Kafka. Status 401 means a wrong secret, or a sender other than your platform.", \
          "Correct the secret, raise source.limits.bytes or fix Kafka, then resend any webhooks that the platform has " \
          "stopped retrying. The next accepted webhook clears this problem.") \
        X(WEBHOOKS_WAIT, WARNING, "cf3ceef0643c40ba9dd741f41c74739b", \
          "stored survey webhooks cannot be written to Kafka", \
          "Kafka is reachable, but the source's topic is missing, not writable or rejects the record size.", \
          "Create the topic, grant WRITE on it or raise its max.message.bytes. The webhooks stay in the database " \
          "until it accepts them.") \
        X(WEBHOOK_STRAYS, NOTICE, "16a207bfbb634ba78615e154385270b6", \
          "some survey webhooks are being rejected", \
          "A second sender may have the wrong secret, or somebody else is calling the public address.", \
          "Check the delivery log of each survey on the platform, and correct the secret where deliveries fail.") \
        X(KAFKA_NO_GROUP, ERR, "aed8f7b7a3c4455dac1cac940529214b", \
          "could not join the consumer group", \
          "The group rejects this instance or has no coordinator. The instance consumes nothing until it has joined.", \
          "Grant READ on the group in kafka.group, and check that __consumer_offsets has leaders. The daemon keeps " \
          "retrying.") \
        X(ACT_REFUSED, WARNING, "893eaf9e1c73484286f453a4118a6222", \
          "action record rejected and dead-lettered", \
          "A record in kafka.acts is unreadable, names an unknown case or person, or is not valid in the case's " \
          "state.", \
          "closedloopctl dead-letters shows the reason. After fixing it, run closedloopctl replay NUMBER.") \
        X(ACT_AMBIGUOUS, WARNING, "0edb2e8587644d5aaa196e9531e7ef93", \
          "action record has an ambiguous time", \
          "A record in kafka.acts gives a time such as 2h, which could be a time of day or a duration.", \
          "Check the time in the case, and make the producer write 02:00, \"in 2h\" or a full timestamp.") \
        X(DIED_OF_RECORD, ERR, "023b4f5711584ccea8a14b188329919a", \
          "the daemon crashed while classifying a record", \
          "The daemon crashed or was killed while processing this record. The record may be harmless; it is tested " \
          "in a separate process before it is processed again.", \
          "Check systemctl status closedloopd. After oom-kill, allow more memory. Report an unexpected signal with " \
          "the preceding log lines.") \
        X(POISON, ERR, "ecb488926eb14749b71bf99dc25cab16", \
          "poison record dead-lettered", \
          "The record crashed an isolated process twice. It may be the response of a dissatisfied customer.", \
          "Read the record in Kafka and contact the customer. After an upgrade, retry with closedloopctl replay " \
          "--all. closedloopctl dead-letters --leave NUMBER dismisses this error.") \
        X(MEMORY_LITTLE, WARNING, "07a38a3409654576a2ad6059a9122cbf", \
          "the memory limit is low", \
          "The unit, its slice or its container allows less than 64 MiB. Queues are at their minimum, and large " \
          "responses or lists may still exceed the limit.", \
          "Run systemctl edit closedloopd, set MemoryMax=64M or more under [Service], and restart.") \
        X(DESCRIPTORS_OUT, ERR, "249e4e59b86c4cb5bdd0fc18e3ab3edf", \
          "out of file descriptors", \
          "The process or system limit on open files has been reached. New connections for notifications and Kafka are " \
          "delayed.", \
          "Inspect /proc/PID/fd; the unit sets LimitNOFILE=65536. The daemon recovers when descriptors are free.") \
        X(DESCRIPTORS_AGAIN, NOTICE, "72cfb141f940423e8909cf2f0cd96877", \
          "file descriptors are available again", \
          "Descriptors were closed or the limit was raised.", \
          "No action is needed.") \
        X(DIES_OFTEN, ERR, "8432341b192040a9ac53bf42afbee128", \
          "the service is in a crash loop", \
          "The daemon was restarted several times in quick succession. Nothing is lost, but alerts are delayed.", \
          "Check systemctl status closedloopd. After oom-kill, raise MemoryMax= to the value that closedloopctl " \
          "doctor recommends. Otherwise report the output of journalctl -u closedloopd -x.") \
        X(DEAD_LETTERS_DROPPED, WARNING, "9237a29fdad840a4b03467a45b3d6943", \
          "dead-letter payloads dropped from the database", \
          "Dead letters exceed store.dead_letters and have not been written to a dead-letter topic. Their offsets " \
          "and reasons are " \
          "kept, and the records stay in the source topic until they expire.", \
          "Fix the cause shown by closedloopctl dead-letters, set kafka.dead_letters, or raise store.dead_letters.") \
        X(DEAD_LETTERS_FULL, ERR, "8eff21ef96af4e84a0ebdade5320bacd", \
          "dead-letter storage is full; consuming is paused", \
          "No dead-letter topic accepts the records, store.dead_letters is full, and store.dead_letters_full is " \
          "\"pause\".", \
          "Fix the dead-letter topic, or raise store.dead_letters and reload. closedloopctl replay --all processes " \
          "records that have become readable.") \
        X(DEAD_LETTERS_ROOM, NOTICE, "17223f72fe4645e4b9b26d187351800b", \
          "dead-letter storage is available again", \
          "The dead-letter topic accepted records, or store.dead_letters was raised. Consuming has resumed.", \
          "No action is needed.") \
        X(RECORD_SET_ASIDE, WARNING, "7fd629972a6b4c3ba91ea28b74400dbd", \
          "unreadable record dead-lettered", \
          "The record cannot be decoded, is too large or empty, or lacks the configured ID.", \
          "closedloopctl dead-letters shows the reason. If there are many, check the field mapping with " \
          "closedloopctl map test SOURCE FILE.") \
        X(FIELD_MISSING, WARNING, "21b9512c5f684fb2bc1bc789eccd881f", \
          "a mapped field is missing from all responses", \
          "The field's path is wrong or the survey has changed.", \
          "Check with closedloopctl map test SOURCE FILE. Correct or remove the field and reload. closedloopctl " \
          "replay --source SOURCE --since TIME then processes the skipped responses.") \
        X(FIELD_ABSENT, NOTICE, "ee5d150ee32342b1995d714afe517e56", \
          "a mapped field is missing from recent responses", \
          "Another survey may be writing to the topic, or the survey has changed. The responses are still " \
          "classified.", \
          "If the survey has changed, check with closedloopctl map test SOURCE FILE, correct the field and reload. " \
          "A field that reappears is treated as optional from then on.") \
        X(TIME_SHIFTED, NOTICE, "dd13b3804f7b4598bd1386e0bfd56c59", \
          "submitted times seem to be in another time zone", \
          "They differ from Kafka's timestamps by a constant number of hours, so deadlines may be off by that " \
          "amount. Connectors often send a time that has no time zone as if it were UTC.", \
          "Set the source's time_zone to that of the producer. If the times are numbers, also set submitted = " \
          "{ at = \"PATH\"; local = true; }. Then reload.") \
        X(NUMBER_AMBIGUOUS, NOTICE, "f8039fc7caea43fbaba05797e841225f", \
          "a field has ambiguous numbers", \
          "The producer sends numbers as text, with a point before three digits. Rules, alerts and reports read it as " \
          "a decimal point.", \
          "If 1.200 means 1200, set decimal_mark = \",\" on the field, reload, and run closedloopctl replay --source " \
          "SOURCE --since TIME. If it means 1.2, set decimal_mark = \".\" to clear this hint.") \
        X(NOTHING_JUDGED, WARNING, "669aa379f2a2456784905fef082f0c96", \
          "most responses cannot be classified", \
          "The ID or the scores that the rules need are missing or out of range. These responses trigger no alerts, " \
          "even from dissatisfied customers.", \
          "Check with closedloopctl map test SOURCE FILE. Correct the mapping, reload, and run closedloopctl replay" \
          " --source SOURCE --since TIME.") \
        X(PASSED_OVER, WARNING, "b815e43d22124857b4d00e8e57659960", \
          "skipped responses have not been replayed", \
          "The responses arrived while the field mapping was wrong. The source's settings have changed since, but " \
          "these responses have triggered no alerts.", \
          "Run the command shown. No alert is sent twice. If it opens no case, check the " \
          "mapping again, or accept the result with closedloopctl audit --dismiss.") \
        X(SCORE_UNREADABLE, WARNING, "e6adbdbf84ec4d07a197cb899437019b", \
          "some responses have an unreadable score or field", \
          "A rule, route or alert needs a score or another field whose value the mapping cannot read. These responses " \
          "may have opened no case, gone to the wrong person, or shown a wrong amount.", \
          "Correct the field in its source, reload, then run closedloopctl replay --source SOURCE --since TIME. " \
          "Existing cases keep their owner.") \
        X(TERRITORY_UNKNOWN, WARNING, "13bc7ad08028478385ed4d4f42978be4", \
          "responses have territories that are not in territories.csv", \
          "Their cases go to the owner of a later route.", \
          "Add the territories, or a * row, to territories.csv and reload.") \
        X(OWNER_UNKNOWN, WARNING, "6f0e5c1d9b7a4e2c8d34a1f7c52b90e6", \
          "responses have owners who are not in people.csv or groups.csv", \
          "Their cases go to the owner of a later route.", \
          "Add the people and reload, or correct the owners in the system that sends the responses.") \
        X(SHARE_CHANGED, WARNING, "34f84e1bd44046f3a28a506046965af6", \
          "the share of flagged responses is unusual", \
          "Either customer sentiment or the survey's scale, labels or questions have changed.", \
          "Check some responses with closedloopctl map test SOURCE FILE. A restart, or a reload with changed rules " \
          "or paths, resets the baseline.") \
        X(FITS_AGAIN, NOTICE, "3449cd292f364975aa7e5541c992b124", \
          "the field mapping matches the responses again", \
          "The missing fields are present again.", \
          "Run closedloopctl replay --source SOURCE --since TIME to process the skipped responses.") \
        /* ---- cases */ \
        X(CASE_OPENED, INFO, "e66ebd89f81f480196cd4efb83603f74", \
          "case opened", \
          "A survey response, a complaint or a signal opened a case.", \
          "No action is needed. closedloopctl why NUMBER shows the rule and the route.") \
        X(CASE_ESCALATED, INFO, "d353426f5cff49c08add05633b1800f3", \
          "case escalated", \
          "An escalation step was due, the owner's alert was not delivered, or a person asked for help.", \
          "No action is needed. closedloopctl case NUMBER shows the history.") \
        X(CASE_CONTACTED, INFO, "bd4ad2b106d947288a7a4b2b6b80ed8e", \
          "customer contacted", \
          "A contact with the customer was recorded.", \
          "No action is needed. closedloopctl case NUMBER shows the history.") \
        X(CASE_CLOSED, INFO, "cf37411fdacc4aa4b02fee0493c97386", \
          "case closed", \
          "The case was closed with the outcome in the log line.", \
          "No action is needed. closedloopctl case NUMBER shows the history.") \
        X(CASE_REOPENED, INFO, "d7c066cfc3704f48b0b6654c19dad434", \
          "case reopened", \
          "The customer needs another call.", \
          "No action is needed. closedloopctl case NUMBER shows the history.") \
        X(CASE_UNDONE, INFO, "8da835792472436a838b2610b0e53c67", \
          "action undone", \
          "An action was undone, and the case has returned to its previous state.", \
          "No action is needed. closedloopctl case NUMBER shows the history.") \
        X(CASES_NOT_LOGGED, INFO, "21e382731d294177a026403746b59a67", \
          "log rate limit reached", \
          "Too many cases changed within a minute to log each of them. The database has every event.", \
          "No action is needed. closedloopctl cases lists the cases.") \
        /* ---- messages to people */ \
        X(DELIVERY_FAILED, WARNING, "4ae85d6633484a9d894903b9beb0319a", \
          "a message could not be delivered", \
          "The receiver is unreachable or reports a temporary error. Delivery is retried until channel.give_up, and " \
          "the recipient's next channel is also tried within channel.patience. If channel.give_up is not set, " \
          "failed case notifications to staff are resent when the channel recovers, up to 14 days later.", \
          "If this persists, closedloopctl deliveries shows the receiver's error text. If that says \"it may have " \
          "arrived\", raise channel.timeout. After a fix, check the channel with closedloopctl notify test CHANNEL " \
          "PERSON. A channel with sync = true catches up automatically.") \
        X(DELIVERY_REFUSED, WARNING, "28ce9304556943d18b2c6e6a3ef2fd2e", \
          "a message was permanently rejected", \
          "The receiver rejects the address or the content. The recipient's next channel, if any, is used immediately.", \
          "closedloopctl deliveries --failed shows the receiver's error text. Fix the channel or address and " \
          "reload, then run closedloopctl retry --failed.") \
        X(CHANNEL_BLOCKED, ERR, "bf4028806f7a4a1483b231e1bf10cb1f", \
          "a channel is blocked by its login, quota or settings", \
          "The receiver rejects the login, a permission is missing, the account has reached its quota, or a Telegram " \
          "group has a new ID. Delivery " \
          "is retried until channel.give_up, and the recipient's next channel is also tried. If channel.give_up is " \
          "not set, failed case notifications to staff are resent when the channel recovers, up to 14 days later.", \
          "If the error mentions a quota or limit, raise it or wait for it to reset. Otherwise correct the " \
          "password, token, permission or chat ID, then reload.") \
        X(PERSON_UNREACHABLE, ERR, "7429a5384ece4e4c8dd6e792badea070", \
          "a person cannot be notified on any channel", \
          "The person has no channel, or all of their addresses are disabled. Their manager is notified of each " \
          "undelivered alert.", \
          "Correct their row in people.csv and reload, then confirm it with closedloopctl notify test CHANNEL " \
          "PERSON.") \
        X(DIGEST_UNDELIVERABLE, NOTICE, "58535d1866454ff09a5dc8ab4b69abce", \
          "a recipient cannot receive the digest", \
          "The digest is sent by email, and this person has no working email channel.", \
          "Give them an email address and channel in people.csv, then reload.") \
        X(WEBHOOK_PAGE, WARNING, "a4bb37ed122544a5894ef3d7a7d7b75f", \
          "a webhook responds with an HTML page", \
          "Notifications count as accepted, but a sign-in page or a proxy may have responded instead of the receiver.", \
          "Check the channel's url and login, then run closedloopctl notify test CHANNEL PERSON. Earlier " \
          "notifications are not resent; see closedloopctl cases --open. If the receiver normally responds with " \
          "HTML, run closedloopctl audit --dismiss.") \
        X(DELIVERIES_LATE, WARNING, "ebbc2e91dfff4f3da7fd44cbb00f2440", \
          "notifications are late", \
          "More notifications are due than a receiver or its rate limit accepts. They stay queued.", \
          "closedloopctl deliveries shows them. Check the receiver, raise in_flight or rate_limit, or set " \
          "quiet.together.") \
        X(DELIVERIES_GIVEN_UP, ERR, "27186e45101443d8a54388148ac00732", \
          "notifications failed and will not be retried", \
          "Notifications that are still needed have failed on all of their recipients' channels, and are no longer " \
          "retried.", \
          "closedloopctl deliveries --failed shows why. Fix the cause, then run closedloopctl retry --failed, or " \
          "accept the loss with closedloopctl audit --dismiss.") \
        X(SENDER_REFUSED, ERR, "2decf83814c6430bb84f3fc6b1db08ca", \
          "mail servers are rejecting our sender address", \
          "A mail server is rejecting emails to customers because of our sender address, server or account. The " \
          "customers' addresses are not disabled.", \
          "closedloopctl deliveries --failed lists the messages. Check the sender's SPF, DKIM and DMARC records, " \
          "its permission to relay, and block lists, then run closedloopctl retry --failed. This clears when a " \
          "later message does not bounce, or when you run closedloopctl audit --dismiss.") \
        X(CUSTOMERS_UNREACHED, ERR, "2886d64982ef4db88c79d719ad693eda", \
          "messages are not reaching customers", \
          "The addresses of many customers in a row were invalid or rejected.", \
          "closedloopctl case NUMBER shows why. Check the source's email or phone field, " \
          "customer_messages.calling_code, and the relay's DNS. This clears when a " \
          "later message does not bounce, or when you run closedloopctl audit --dismiss.") \
        X(CHANNEL_WORKS, NOTICE, "8fc5b51d4d0748f1931295d6965eac72", \
          "a channel is working again", \
          "The receiver accepted a notification after several failures.", \
          "No action is needed. Queued notifications are being sent.") \
        X(CHANNEL_GONE, ERR, "7c186d84cb274bd48e275e4c38c84db0", \
          "a webhook or mailbox no longer exists", \
          "The webhook, key or chat is no longer valid, or the mailbox or user does not exist. The " \
          "channel is disabled for this person and their next channel is used.", \
          "Correct the channel's URL or key, or the address in people.csv, or have the person unblock the bot. " \
          "closedloopctl reload enables the " \
          "channel again, and closedloopctl notify test CHANNEL PERSON confirms that it works.") \
        X(OAUTH_FAILED, ERR, "4b54fbb59fd7467d8a6cfd50dd8ce575", \
          "an OAuth token could not be obtained", \
          "The identity provider is unavailable or refuses the client. The previous token is used until it expires; " \
          "after that, everything that needs a token is paused.", \
          "The provider's error names the setting to check. After changing a secret, reload.") \
        X(DEAD_LETTER_KEPT, WARNING, "bcebc0e6035d4ddebedfb3cf8ab8efda", \
          "a dead letter could not be published", \
          "The dead-letter topic permanently rejects the record because of its size or headers.", \
          "closedloopctl dead-letters still shows the record. Raise the topic's max.message.bytes to accept such " \
          "records.") \
        X(DEAD_LETTERS_WAIT, WARNING, "e56455e72f7441e88b5941650dfd17a5", \
          "dead letters cannot be written to their topic", \
          "The topic in kafka.dead_letters is missing or not writable, or Kafka is unreachable.", \
          "Create the topic or grant WRITE on it. The records stay in the database and are retried every minute.") \
        X(AUDIT_MISSING, ERR, "db899a67a3ef42d48d662f15cb510811", \
          "some flagged responses triggered no alert", \
          "Kafka has flagged responses that nobody was notified about, and no notification is scheduled.", \
          "Run closedloopctl audit to list them with the cause. Add --repair to send the alerts (first raise " \
          "source.max_age if they are older), or --dismiss to accept the loss, even if Kafka no longer holds the " \
          "records.") \
        X(FUNNEL_IMPLAUSIBLE, WARNING, "e30384ed6b4c448ca2b3ff56617dca59", \
          "too many responses trigger no alert", \
          "The survey may have changed, or a field mapping, rule or route may be wrong.", \
          "Check a record with closedloopctl map test, fix the cause, reload and run closedloopctl audit. If " \
          "this is intended, run closedloopctl audit --dismiss.") \
        X(AUDIT_MENTION, NOTICE, "363791beebda417cbb14646b727bc644", \
          "some dissatisfied customers are not being called", \
          "Their responses are anonymous or too old, or a rule, a route or source.ignore excludes them.", \
          "If this is intended, no action is needed. Otherwise closedloopctl audit shows why they are excluded.") \
        X(RECORDS_SKIPPED, NOTICE, "890305eecc73476fb64f447111f5b6c5", \
          "many records are ignored or cannot be classified", \
          "Customers may be skipping the score, another survey may share the topic, or the survey has changed.", \
          "Check a record with closedloopctl map test. If this is intended, no action is needed.") \
        X(VOLUME_LOW, NOTICE, "50d366a21a3b493689349fe3027902cb", \
          "a source has fewer responses than usual", \
          "The survey may be paused, or it no longer writes to the topic.", \
          "Check the survey and its connection to Kafka. If this is intended, no action is needed.") \
        X(CASES_UNNOTIFIED, WARNING, "5e9f337fa302496494de431120eee6c9", \
          "some cases trigger no notification for over a week", \
          "A silence, a calendar, an escalation step's delay or a failing channel is delaying the first notification " \
          "for these cases.", \
          "closedloopctl when NUMBER shows the schedule. End the silence, or correct the calendar or policy and " \
          "reload. If this is intended, run closedloopctl audit --dismiss.") \
        X(SOURCE_REMOVED, WARNING, "c2f37ad9d9c243a4a8eab3dc14150fec", \
          "a source is no longer configured", \
          "Nothing reads the source's topic, so its dissatisfied customers trigger no alerts.", \
          "Restore its file in sources.d and reload. Consuming resumes where it stopped. If this is intended, run " \
          "closedloopctl audit --dismiss.") \
        X(AUDIT_INCOMPLETE, WARNING, "5cbaaa61fd834b33baf2c29fcf2576e5", \
          "an audit could not be completed", \
          "Part of the period was not checked, so a lost response could go unnoticed.", \
          "Fix the cause and run closedloopctl audit. Automatic audits are retried.") \
        X(AUDIT_DONE, INFO, "6e3c93a9de1349a187aefdbc9176c067", \
          "audit completed", \
          "Audits run every six hours, after a restore or a change of settings, and while a finding is open.", \
          "No action is needed.") \
        X(INCONSISTENT, WARNING, "94c66276745d4ab99f941718ff2db00b", \
          "some escalations or notifications are stuck", \
          "Open cases have no next escalation step or a mistimed one, or queued notifications have no next attempt.", \
          "Overdue steps clear automatically after an outage. If a step is later than the policy allows, check the " \
          "clock and run closedloopctl clock trust. Otherwise reassign the cases with closedloopctl " \
          "assign, which alerts the new owner and restarts their schedule.") \
        X(DRILL_FAILED, WARNING, "76c82a1dd72b4b6c865186606b19d5dd", \
          "a drill failed", \
          "The synthetic response did not reach its owner, so real alerts may fail too.", \
          "closedloopctl drills shows the last stage reached. Check WRITE permission on the topic and test the " \
          "response with closedloopctl map test, then repeat closedloopctl drill.") \
        X(EVENTS_WAIT, WARNING, "f68798bec22d45cfad0af14aee5e7b2b", \
          "case events cannot be written to their topic", \
          "The topic in kafka.events is missing, not writable or rejects the record size, or Kafka is unreachable.", \
          "Create the topic or grant WRITE on it. Events are queued in the database until it accepts them.") \
        X(EVENTS_AGAIN, NOTICE, "b23704f7d11843fcade0a13acc5a08df", \
          "case events are being published again", \
          "The topic accepts events again. All queued events are published in order.", \
          "No action is needed.") \
        /* ---- replies by mail */ \
        X(ABSENCES_SKIPPED, ERR, "0ee00d857cd44208a3bad2d66407a131", \
          "an absence file could not be used and was skipped", \
          "The daemon started without this calendar or table, so the people listed in it get alerts " \
          "as if they were at work.", \
          "Correct the file and run closedloopctl reload. If it is too large, export a shorter period, or raise the " \
          "memory limit (MemoryMax=) and restart.") \
        X(CALENDAR_FAILED, WARNING, "fef050cb838a4912bd0053f2449940f6", \
          "an absence calendar cannot be read", \
          "The server is unreachable, rejects the request or returns an incomplete calendar. The last good copy " \
          "stays in use, so new absences are missed.", \
          "Test the URL with curl, correct the absences option and reload. The daemon keeps retrying. In the " \
          "meantime, record absences " \
          "with closedloopctl away.") \
        X(CALENDAR_READ, NOTICE, "075bc3cc605f412ca962f1960e6b1c8c", \
          "an absence calendar was read", \
          "The calendar is available again, or the number of events that match no person has changed.", \
          "If a person is missing from closedloopctl away, put their name or email address from people.csv in the " \
          "event's " \
          "title.") \
        X(CALENDAR_EVENT_SKIPPED, WARNING, "d7fdcc23567148efb478985698d81ee9", \
          "an absence calendar has an unreadable event", \
          "The event has an invalid date, rule or time zone and is ignored. The other events still apply.", \
          "Correct the event, which is identified by its position in the feed, or use closedloopctl away.") \
        X(INBOX_UNREACHABLE, WARNING, "c30cd391c8bb4ffe9f30d6a4a047c79c", \
          "the inbox cannot be reached", \
          "Connecting to the mail server failed; the log line gives the DNS, TLS or network error. Replies stay in " \
          "the mailbox until it can be read.", \
          "Test with closedloopctl doctor or openssl s_client -connect HOST:993. The daemon keeps retrying.") \
        X(INBOX_LOGIN, WARNING, "49e570e82136438bafe63f1786ba342c", \
          "the mail server rejected the inbox login", \
          "The inbox credentials are wrong, or the provider requires OAuth or an app password. Replies stay in the " \
          "mailbox until it can be read.", \
          "Correct the credentials, then run closedloopctl reload.") \
        X(INBOX_REFUSED, WARNING, "b72805905e06402bbdc28a0e2bf31588", \
          "the inbox folder cannot be opened or updated", \
          "The login succeeded, but the folder is missing, read-only or unavailable. The log line has the server's " \
          "reply. Replies stay in the mailbox until it can be read.", \
          "Correct the folder and reload, or allow the inbox user to mark messages as read.") \
        X(INSTANCE_GONE, WARNING, "6a07fa20a5fa4d16aed800e6f3db4f81", \
          "taking over from an instance that has stopped", \
          "The instance did not renew its lease within store.lease because it crashed, stalled or lost its network." \
          " Deliveries that it had in progress are repeated with the same ID.", \
          "Failover is automatic. Check that machine's journal and start closedloopd there again.") \
        X(INSTANCE_BACK, WARNING, "0ba93b9ac8db480fb56e380238331479", \
          "this instance lost its lease and has rejoined the cluster", \
          "The lease was not renewed within store.lease. Other instances took over in the meantime.", \
          "If this recurs, find out what stalls the machine or its network, or raise store.lease.") \
        X(INBOX_AGAIN, NOTICE, "7a90db7e0ae447298642a0a12366484c", \
          "the inbox is available again", \
          "The mailbox is available again and waiting replies are being processed.", \
          "No action is needed.") \
        X(ANSWERS_UNREACHABLE, WARNING, "49a7539844474f429a6cfe770547fee9", \
          "could not fetch chat replies", \
          "The chat service is unreachable, or another program or webhook receives this bot's updates. Telegram " \
          "keeps button presses for a day.", \
          "The daemon keeps retrying. For Slack Socket Mode, check app_token and the proxy. " \
          "If another program uses the bot, give closedloopd its own bot or set buttons " \
          "= false in the channel.") \
        X(ANSWERS_AGAIN, NOTICE, "f40f4b50b42947269494ec2f207e9684", \
          "chat replies are being fetched again", \
          "The chat service is available again and waiting replies are being processed.", \
          "No action is needed.") \
        X(MAIL_IGNORED, WARNING, "14b62538702941ae8e2563fddbf3b5f1", \
          "incoming email was not applied to a case", \
          "The message has no valid reply address, or its sender is not the person that the notification was sent " \
          "to.", \
          "Find the message in the inbox. If a rep sends from another address, correct people.csv. Also check that the " \
          "mail server keeps the +tag of the reply address.") \
        X(MAIL_BROKEN, ERR, "052041e6c7f8446f99827674c6150086", \
          "an email could not be fetched and was skipped", \
          "The mail server lists the message but cannot return it, usually because it is corrupt. It may be a rep's" \
          " reply. It is now flagged and marked as read.", \
          "Find the flagged message with a mail client. Mark it as unread to retry.")
