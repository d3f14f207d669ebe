/* notice_tbl.h - every message of the log: symbol, priority, MESSAGE_ID, subject, cause, what to do. The journal's catalog
 * and docs/messages.md are made of it; tests/lint/notices checks it.
 *
 * The subject begins the line in the log, in lower case and without a full stop. Cause and cure are sentences, for
 * somebody who was woken by it: what is wrong and whose fault it is; what to do, or "Nothing." A row that was released
 * keeps its id; a new one gets a fresh one: systemd-id128 new */
#pragma once

#define NOTICES(X) \
        /* ---- how the service comes and goes */ \
        X(READY, NOTICE, "fe70269521d44e91bdd7d68586f042c0", \
          "the service is ready", \
          "It has started, holds its store and listens; Kafka may still have to answer.", \
          "Nothing.") \
        X(STOPPING, NOTICE, "1927bf4d075e49c5ad79e5cef34ec4d9", \
          "the service is stopping", \
          "It was asked to stop, by systemctl or by a signal.", \
          "Nothing. What was judged is committed first, and what is on its way gets its result.") \
        X(STOP_LATE, WARNING, "4dc5230863504e119b155b74c2992746", \
          "a turn did not end in time", \
          "At the stop the store was still busy, most often with a slow disk.", \
          "Nothing is lost: the database undoes what was not committed, and it is read again. If it comes often, " \
          "look at the disk's write times with iostat -x 5.") \
        X(START_FAILED, ERR, "56043c0425534da4877a6549fa9be16d", \
          "the service cannot start", \
          "Something that it needs at the start is not there; the rest of the line says what.", \
          "Mend what the line names, then systemctl restart closedloopd.") \
        X(LOOP_FAILED, ERR, "f8c7f6e48c12457f8c820455383853cc", \
          "the event loop failed", \
          "The kernel refused something that the daemon cannot do without, most often memory or file descriptors.", \
          "systemd starts it again. If it comes back, look at systemctl status closedloopd for memory and tasks, " \
          "and report it with the lines before this one.") \
        /* ---- configuration */ \
        X(CONFIG_REFUSED, ERR, "4d832014d0e64420ab56e4ede77126a0", \
          "the configuration was refused", \
          "Something in /etc/closedloop is not right; each problem stands there with file and line. The service " \
          "does not start; one that runs goes on with what it had.", \
          "Mend what the lines name, check with closedloopd -t until it prints nothing, then systemctl start " \
          "closedloopd.") \
        X(RELOADED, NOTICE, "cda0c26801dc4b2f9d9d3753b57e0319", \
          "the configuration was loaded again", \
          "Somebody asked for it, and it is in force.", \
          "Nothing.") \
        X(RELOAD_REFUSED, ERR, "6243f23e9d4f4086948c2ac01e505288", \
          "the new configuration was refused, the old one goes on", \
          "A reload was asked for, and something in the new files is not right; each problem stands there with " \
          "file and line.", \
          "Mend what the lines name, check with closedloopd -t, then closedloopctl reload. Until then everything " \
          "goes on as before.") \
        X(STORIES_FAIL, WARNING, "308a56e4ff924b9d9c5e2ba955117a2a", \
          "the service has started, but its stories fail", \
          "The configuration is in use, and does not do what a story in stories.d expects of it. Each reload is " \
          "refused until they agree, also that of a new list of people.", \
          "Tell who runs the programme: either the rules or the story must change. closedloopctl test plays them.") \
        X(PART_KEPT, ERR, "0960029d4dab4cafa8644b1e8aae0cab", \
          "a part of the configuration is not used, that of before goes on", \
          "At the start the lists of people could not be read, or lacked many who were in them before, as when an " \
          "export was cut off; or a policy was changed without a new version. All cases stay with whom they were.", \
          "Mend what the lines name, then closedloopctl reload. If many are missing and it is meant: closedloopctl " \
          "reload --yes.") \
        X(CONFIG_DIFFERS, WARNING, "988a52799beb439d98aeeeebd6beab62", \
          "an instance's files are not the configuration in force", \
          "All instances go by one configuration. A change comes into force when every instance that runs has it; " \
          "files that were replaced while a machine was off do not come back by themselves. Alerts go on meanwhile.", \
          "Put the same files on all machines, then closedloopctl reload on each. closedloopctl status shows who has" \
          " which.") \
        X(CONFIG_FOLLOWED, INFO, "ef6f48caea6842c9aaec7b48e2270596", \
          "another configuration has come into force", \
          "Every instance that ran had the same new files, and all go by them from the same moment.", \
          "Nothing.") \
        X(CONFIG_APART, ERR, "88d6890465f24cf08ad33f1f28894486", \
          "the configuration in force cannot be loaded on this machine", \
          "The other instances go by a configuration that names a secret which is missing here, or an option that " \
          "this version does not know. This one ends, so as not to decide anything in another way; they do its work.", \
          "Give this machine what the lines name. The service is started again every few seconds; where no other " \
          "instance runs, it goes by its own files.") \
        X(INSTANCE_UNWELL, WARNING, "8b37ceaf6fab4810adf76105edb598aa", \
          "another instance is not well", \
          "It says so in its row of the store.", \
          "closedloopctl status on that machine says more.") \
        X(RESTART_NEEDED, WARNING, "ee176a08641e45c689cd25e3d204c65f", \
          "a restart is needed before a change counts", \
          "A reload found new values for options that are read at the start only.", \
          "systemctl restart closedloopd at a time that suits; nothing is lost by it.") \
        X(CONTROL_GROUP_UNKNOWN, WARNING, "22ae45ec266547579781d4bc36bfc8e8", \
          "the group of the control socket does not exist", \
          "control.group names a group that this machine does not have. Only root and the daemon's own user may " \
          "use closedloopctl.", \
          "Make the group (systemd-sysusers makes the usual one), or name another in control.group; then restart.") \
        X(CONTROL_GROUP_DENIED, WARNING, "b986385db181451ab3724afd86f7da82", \
          "the control socket cannot be given to its group", \
          "The daemon's user is not a member of the group that control.group names.", \
          "Make it a member, or set Group= of the unit to that group; then restart. Until then only root and the " \
          "daemon's user may use closedloopctl.") \
        X(LISTEN_FAILED, ERR, "779c785fc24f4dd2b2141fc1be45b123", \
          "the service cannot listen", \
          "Another process has the port of metrics.listen or the control socket.", \
          "The line says which. Find the other with ss -ltnp (ports) or ss -lxp (sockets), stop it or choose " \
          "another place, then restart.") \
        /* ---- clock */ \
        X(CLOCK_APART, WARNING, "e5df9a1496774594bad659a605629583", \
          "this machine's clock differs from the database's", \
          "All instances go by the database's clock. If that is right, only the times in this journal are wrong.", \
          "Look at timedatectl, here and on the database's machine.") \
        X(DATABASE_CLOCK, WARNING, "e5c7d1d3fd484fb8adaa3ff8ababa092", \
          "the database's clock is in doubt", \
          "It was set by more than clock.step, or a standby with another time has taken over. Reminders and " \
          "escalations are held on all instances, at most for clock.hold; alerts are not.", \
          "Look at timedatectl on the database's machine. If its clock is wrong, mend it; if it is right, " \
          "closedloopctl clock trust on any instance.") \
        X(DATABASE_CHANGED, ERR, "95c9b1aecb944b8fa380104f2eccbe9b", \
          "this instance cannot go on with the database as it is now", \
          "It has lost what it had committed, as the line says. The service has stopped so that nothing uncertain " \
          "goes out.", \
          "Systemd starts it again. docs/machines.md says what is missing after such a loss.") \
        X(CLOCK_DOUBT, WARNING, "e77a4252afb94a728a194c563c53cb11", \
          "the machine's clock is in doubt", \
          "It was set by more than clock.step, also while the service was down. Or the machine was started, and its " \
          "clock is before the last time in the store, or so much later that it was either off for so long or has a " \
          "wrong clock. Nothing says that it is right. Reminders and escalations are held, at most for clock.hold; " \
          "alerts are not.", \
          "Look at timedatectl. If the clock is wrong, mend it, best by time synchronisation (systemd-timesyncd or " \
          "chrony); if it is right, closedloopctl clock trust.") \
        X(CLOCK_AGAIN, NOTICE, "490499f1878242ad8d6a415882e812ec", \
          "the machine's clock is believed again", \
          "It is synchronised, was put back, an operator trusts it, or rungs were held for long enough.", \
          "Nothing. What was held goes out now, once, and says how late it is. If nobody has mended the clock, " \
          "look at timedatectl.") \
        X(CLOCK_SET, NOTICE, "6765f8b6c83641eca0f434f6b0127dfa", \
          "the machine's clock was set", \
          "Time synchronisation has put it right by more than clock.step.", \
          "Nothing. If it comes often, ask why the clock is so far off: journalctl -u systemd-timesyncd, or -u " \
          "chrony.") \
        /* ---- store */ \
        X(STORE_TAKEN, ERR, "efbf8a2060744de1bb594d56b12e42c9", \
          "another process has the store", \
          "A second closedloopd runs, or a tool has the database file open.", \
          "Find it with fuser -v on the file that the line names, and stop it. Look at the store through " \
          "closedloopctl, or on a copy, never at the file itself while the daemon runs.") \
        X(STORE_DAMAGED, ERR, "613e9db930bf4261a4f767db7a0515e3", \
          "the store is damaged", \
          "The database file is not as it was written: a disk or memory fault, or another program wrote to it. The " \
          "service has stopped, and nothing in the file was changed.", \
          "Look for disk errors with journalctl -k, restore the last backup with closedloopd --restore BACKUP (it keeps " \
          "the damaged file), then start again: what is still in Kafka since then is read again, and the same " \
          "answers open the same cases.") \
        X(STORE_FAILED, ERR, "1dcd5b856fed4edaac4b885a904bbf62", \
          "the disk failed under the store", \
          "A read or a write of the database file was answered with an error. The service has stopped so that " \
          "nothing uncertain goes out.", \
          "Nothing is lost that the file has committed, and systemd starts it again. Look for disk errors with journalctl " \
          "-k; if it comes back, move the state to another disk.") \
        X(STORE_REFUSED, ERR, "c37b13061fbf47228e2344868bc340e5", \
          "the store cannot be used", \
          "It was written by a newer closedloopd, is somebody else's or open to others, lies on a network file system, " \
          "or does not agree with the configuration; the rest of the line says which.", \
          "Do what the line says: install the newer version again, restore a backup made before the upgrade, mend " \
          "the file's owner and mode, or give the changed policy a new version.") \
        X(STORE_WAITING, ERR, "6a5137d6be964af19871e97bbdcc5aa1", \
          "the store cannot be written to", \
          "Most often the disk is full, or the folder may only be read. Or the file was removed or replaced while the " \
          "service runs. Or PostgreSQL is away, read-only or full: mend what the line says of it. " \
          "No answer is read meanwhile and none is lost: Kafka keeps them.", \
          "Make room (df -h on the store's folder) or mend the folder's rights. It is tried again every 5 seconds " \
          "and goes on by itself. If the file is gone, do not stop the service before closedloopctl backup FILE has " \
          "saved what it holds; then restore that.") \
        X(STORE_HANGS, ERR, "dba703881dcf4e74a0a73f1f63f7038d", \
          "the store does not answer", \
          "The disk neither does what it was asked nor refuses: a disk that fails, a controller that resets, a volume " \
          "whose other side is gone. Or PostgreSQL does not answer, or waits for its standby. " \
          "Nothing is read or decided meanwhile, and nothing is lost.", \
          "Look at journalctl -k and iostat -x 5. It goes on by itself when the disk does; otherwise the watchdog " \
          "starts the service again after a minute.") \
        X(STORE_LOW, ERR, "b435a9e715b84fe4b44c0772f3e0dac3", \
          "the disk of the store is full", \
          "Another program, or many answers, have filled it. The room that was kept for this hour (store.ballast) is " \
          "in use now: acts, messages and due steps go on for as long as it lasts. No answer is read, and none is " \
          "lost: Kafka keeps them.", \
          "Make room: df -h on the store's folder, twice store.ballast has to be free. It goes on by itself then.") \
        X(STORE_AGAIN, NOTICE, "84dc9f238f9f4284a5c58362c0910d73", \
          "the store can be written to again", \
          "What stopped it is over, and everything that had waited goes on.", \
          "Nothing.") \
        X(REPORTS_SLOW, WARNING, "fc912fa0df8a4ab0aac10f734a7b335d", \
          "long reports take longer than they need", \
          "Reports read from a temporary file, about 100 bytes for each case, which could not be written, or was given up because the store's disk (with PostgreSQL: its own) has less than 256 MiB free. They are still right.", \
          "Make room beside the store and in /var/tmp, or name another folder in SQLITE_TMPDIR. It is tried again after a day, or a restart.") \
        X(STORE_CHECKED, INFO, "b675c3990f444016ba1b7ad0a75449d8", \
          "the store was checked after the start", \
          "Table after table is looked through when there is nothing else to do; damage would have ended the service.", \
          "Nothing.") \
        X(CUSTOMER_FORGOTTEN, NOTICE, "fd3c2d1e5511458fa4d448dd999257e7", \
          "a customer is forgotten", \
          "Somebody has said closedloopctl forget; the line says who, and not which customer it was.", \
          "Have the copies removed that the command has named. After restoring an older backup, give it again.") \
        X(BACKUP_MADE, NOTICE, "7522a31c1a7a4086896400826ebc5a8a", \
          "a backup of the store was made", \
          "Somebody asked for it; the copy was read again as a whole and is good.", \
          "Nothing. Keep it on another disk.") \
        X(BACKUP_FAILED, ERR, "1ba4f619e4d240e6a02a158099ed5bec", \
          "a backup of the store failed", \
          "The file is there already, its folder may not be written to (the unit allows /var/lib/closedloop only), its " \
          "disk is full, or the copy is damaged; the rest of the line says which. The store itself goes on.", \
          "Do what the line suggests and ask again: closedloopctl backup FILE. A copy that is damaged means that the " \
          "store is: look for disk errors with journalctl -k, and restore the last good backup.") \
        /* ---- Kafka */ \
        X(KAFKA_AGAIN, NOTICE, "a852057fcb5640269e72643a15b54f22", \
          "Kafka is well", \
          "It answers and every partition is read, for the first time or again after a fault.", \
          "Nothing. What was written meanwhile is read now.") \
        X(KAFKA_UNREACHABLE, WARNING, "ffb685423dcc440d95d05515780651c0", \
          "Kafka cannot be reached", \
          "No broker answers at the addresses of kafka.brokers: they are down, or a network or firewall is in " \
          "between.", \
          "Ask those who run Kafka; nc -vz HOST PORT from this machine shows whether the way is open. It is tried " \
          "again by itself, and nothing is lost while Kafka keeps its records.") \
        X(KAFKA_DNS, WARNING, "0ff61c33153547b0b6c09cb8412d523c", \
          "the name of a Kafka broker is not known", \
          "DNS has no address for a host of kafka.brokers, or for one that a broker gave as its own.", \
          "getent hosts NAME on this machine shows what it knows. Mend kafka.brokers, DNS, or advertised.listeners " \
          "of the broker.") \
        X(KAFKA_TLS, WARNING, "d090a7b6d0754179acb728f2128a81ca", \
          "TLS with Kafka fails", \
          "The certificate is not trusted, has expired or is for another name, or one side speaks TLS and the " \
          "other does not.", \
          "Look at security.protocol and ssl.ca.location in kafka.properties; openssl s_client -connect HOST:PORT " \
          "shows what the broker presents.") \
        X(KAFKA_AUTH, WARNING, "7ef923711f654d5999f1180d9ed9bbe4", \
          "Kafka refuses the login", \
          "User, password or mechanism of kafka.properties are not what the broker expects. Kafka 3.8.0 and 4.x " \
          "refuse SCRAM from a librdkafka before 2.6.1, such as Debian 12's, though the password is right.", \
          "Check sasl.username, the password's file and sasl.mechanism with those who run Kafka, then restart: " \
          "these are read at the start. In place of SCRAM, PLAIN over TLS will do.") \
        X(KAFKA_ACL, WARNING, "75a2860e5546426caaf4f54128e61d64", \
          "Kafka does not allow this", \
          "The login works, but this user may not read a topic.", \
          "Ask those who run Kafka to allow READ and DESCRIBE on the topic that the line names. It is tried again " \
          "by itself.") \
        X(KAFKA_NO_TOPIC, WARNING, "1a50bc5280b14e91ac367bf2d887e576", \
          "a Kafka topic does not exist", \
          "A source, or kafka.acts, names a topic that the cluster does not have: not yet, not any more, or misspelt.", \
          "Compare the topic of sources.d, or kafka.acts, with what the cluster has. When it appears it is read from " \
          "where the source's start says, and acts from the beginning.") \
        X(KAFKA_OFFSET_GONE, ERR, "fb4bd9f531d84418aec647e344603a7d", \
          "a place in Kafka is gone", \
          "The record that would be read next is not in the log any more: it expired while nobody read, or the " \
          "topic was made anew.", \
          "Ask those who run Kafka what happened to the topic; closedloopctl status names the partition. Longer " \
          "retention prevents it.") \
        X(KAFKA_TOPIC_REPLACED, ERR, "65df521fbfea4b5eb41891e81b28339b", \
          "a Kafka topic is not the one that was read before", \
          "Where the last record was that has been read, there is another one now, or none: the topic was deleted and " \
          "made anew, or it has lost records. Its offsets mean other records, so the partition stands still.", \
          "Ask those who run Kafka what happened to the topic. Then say for each partition where to go on: " \
          "closedloopctl partition TOPIC PARTITION --from beginning. What was read before is known by its id and is " \
          "not told twice.") \
        X(KAFKA_OTHER_CLUSTER, ERR, "14bfec6d1d4444b5b203ff3963e059ca", \
          "this is another Kafka cluster", \
          "The brokers of kafka.brokers belong to another cluster than the one whose offsets are in the store. Nothing " \
          "is read of it.", \
          "Mend kafka.brokers if that is a mistake. If the cluster was replaced: closedloopctl cluster accept, then " \
          "closedloopctl status shows which partitions want to be told where to go on.") \
        X(KAFKA_STUCK, WARNING, "e439e3be1b6b4e43af3c124a9ef12957", \
          "a Kafka partition stands still", \
          "Records wait in it, but the Kafka client brings none and tells no error: a fault of the client, or of " \
          "something between it and the broker that swallows its requests.", \
          "It is assigned again by itself, then the client is made anew. If it lasts for minutes, systemctl restart " \
          "closedloopd, and report it with what closedloopctl status says of the partition.") \
        X(KAFKA_UNREADABLE, ERR, "6cbf7234330744ec8b5a83ae856aa89f", \
          "a Kafka partition cannot be read", \
          "What the broker hands out has a wrong checksum or is too large for any client.", \
          "It is tried again by itself. Ask those who run Kafka to look at that partition; other partitions are " \
          "read meanwhile.") \
        X(KAFKA_RESTART_FAILED, ERR, "b95c31e050084f86be1b546af4306581", \
          "reading from Kafka could not be started again", \
          "The Kafka client refused to begin anew, most often for lack of memory or file descriptors.", \
          "systemctl restart closedloopd. If it comes back, report it with the lines before this one.") \
        X(PARTITION_REFUSED, ERR, "a48cc120bcf54420b84ead6271f72721", \
          "a partition could not be assigned", \
          "The Kafka client refused to read one partition.", \
          "It is tried again by itself; if closedloopctl status still shows the partition standing, systemctl " \
          "restart closedloopd.") \
        X(GAP, ERR, "3a65839e46424bdc9d81006c7da14241", \
          "records expired before they were read", \
          "Kafka keeps records for a time only, and the service was away or behind for longer. What they said is lost; " \
          "operators were told, and reading went on behind them.", \
          "Ask those who run Kafka for a longer retention of the topic. v_gap in a copy of the store lists every gap.") \
        X(PARTITION_PLACED, NOTICE, "4dca1ba360934c03bf3e977297379a2e", \
          "an operator has moved a partition", \
          "Somebody used closedloopctl partition.", \
          "Nothing.") \
        X(ANCHOR_UNVERIFIED, INFO, "c129f04aa1144155a06acd96cf803381", \
          "it cannot be checked whether a topic is still the same", \
          "The last record that was read is not in the log any more: it has expired, or compaction took it away. " \
          "Reading goes on.", \
          "Nothing.") \
        X(PARTITION_NEW, INFO, "866fb74774cb458db0ca580a7d77ffc5", \
          "a partition is read for the first time", \
          "A topic is new here, or it was given more partitions.", \
          "Nothing. The line says from which offset it is read, as the source's start asks.") \
        X(OFFSET_CONFLICT, WARNING, "99d8f4aeb66b478a870b014b1adebe8c", \
          "somebody else has moved an offset", \
          "Another instance uses the same database, or somebody changed the offsets by hand. What was read is " \
          "dropped and read again from where the database stands.", \
          "Once, after a change by hand or an instance that was cut off, nothing. If it comes again and again, the " \
          "instances of one store differ in kafka.group: give them the same.") \
        X(PARTITIONS_GIVEN, INFO, "e8f83de7040e48fe8069f11bb4f24609", \
          "the group has dealt the partitions", \
          "An instance has come or gone, or the topics have changed. The line says how many this one reads.", \
          "Nothing. An instance that gets none does all other work, and stands by.") \
        X(PARTITIONS_LOST, WARNING, "0ace23a15d244d93a6efd72cea9561c2", \
          "this instance has given up its partitions", \
          "The line says why. What it had read and not stored is read again by whoever gets them.", \
          "Nothing: it joins the group again as soon as it can. If it comes often, look at this machine's load and network.") \
        X(PARTITIONS_UNREAD, ERR, "715119229bf34ab59d4f9817d9588699", \
          "some partitions are read by no instance", \
          "Kafka gives them to a consumer that has the same kafka.group and is no instance of this store, such as a test " \
          "installation. Their answers wait in Kafka.", \
          "Give it another group; kafka-consumer-groups --describe --members names its machine.") \
        X(KAFKA_NO_GROUP, ERR, "aed8f7b7a3c4455dac1cac940529214b", \
          "the consumer group cannot be joined", \
          "The brokers answer, but the group refuses this instance or has no coordinator. It reads nothing meanwhile.", \
          "The user needs the permission Read on the group of kafka.group, and the topic __consumer_offsets its leaders. " \
          "It is tried again by itself.") \
        X(ACT_REFUSED, WARNING, "893eaf9e1c73484286f453a4118a6222", \
          "what another system told was refused and set aside", \
          "A record of kafka.acts names no case or person of ours, tells what is not possible now, or cannot be read.", \
          "closedloopctl dead-letters says why. Once that is mended, closedloopctl replay NUMBER tries it again.") \
        X(DIED_OF_RECORD, ERR, "023b4f5711584ccea8a14b188329919a", \
          "the process died while it judged a record", \
          "It was ended, by a fault of its own, by the kernel for memory, by the watchdog or by somebody, and this record " \
          "was being judged at that moment. That says little of the record: another process tries it alone before it is " \
          "judged here again.", \
          "systemctl status closedloopd says what has ended it. If it was oom-kill, give it more memory; if it was a signal " \
          "that nobody has sent, report it with the log before this line.") \
        X(POISON, ERR, "ecb488926eb14749b71bf99dc25cab16", \
          "a record kills the service and was set aside", \
          "A process that did nothing but judge this record has died of it, twice. It was not read, so it may be the answer " \
          "of an unhappy customer.", \
          "Look at the record in Kafka and call that customer. After an upgrade, closedloopctl replay --all tries it again. " \
          "closedloopctl dead-letters shows its number; with --leave NUMBER it stays as it is, and this ends.") \
        X(MEMORY_LITTLE, WARNING, "07a38a3409654576a2ad6059a9122cbf", \
          "there is little memory", \
          "The service may use less than 64 MiB, by MemoryMax= or MemoryHigh= of its unit or of a slice above it, or by its " \
          "container. Its queues are as short as they can be, and large answers or long lists may still be too much.", \
          "systemctl edit closedloopd, and below [Service] MemoryMax=64M or more; then restart it.") \
        X(DESCRIPTORS_OUT, ERR, "249e4e59b86c4cb5bdd0fc18e3ab3edf", \
          "no file descriptor is left", \
          "The process, or the machine, has as many files and connections open as it may. No new connection can be made: " \
          "messages and Kafka wait for one that ends.", \
          "Look into /proc/PID/fd: there they are; LimitNOFILE= of the unit is 65536. It goes on by itself when there is " \
          "room.") \
        X(DESCRIPTORS_AGAIN, NOTICE, "72cfb141f940423e8909cf2f0cd96877", \
          "there are file descriptors again", \
          "Something was closed, or the limit was raised.", \
          "Nothing. What has waited goes on.") \
        X(DIES_OFTEN, ERR, "8432341b192040a9ac53bf42afbee128", \
          "the service dies again and again", \
          "It was started anew each time, one soon after the other. Nothing is lost, but alerts are late.", \
          "systemctl status closedloopd says what ends it. If it is oom-kill: closedloopctl doctor knows how much memory is " \
          "enough; MemoryMax= in a drop-in gives it. Else report it with journalctl -u closedloopd -x.") \
        X(DEAD_LETTERS_DROPPED, WARNING, "9237a29fdad840a4b03467a45b3d6943", \
          "records that could not be read were dropped from the store", \
          "There are more of them than store.dead_letters has room for, and no dead-letter topic has taken the oldest. " \
          "Their rows stay, with place and reason; Kafka has the records as long as its retention says.", \
          "closedloopctl dead-letters shows why they cannot be read. Mend that, set kafka.dead_letters to a topic, or " \
          "give store.dead_letters more room.") \
        X(DEAD_LETTERS_FULL, ERR, "8eff21ef96af4e84a0ebdade5320bacd", \
          "there is no room for records that cannot be read, reading pauses", \
          "No dead-letter topic takes them, store.dead_letters is full, and store.dead_letters_full is \"pause\".", \
          "Mend the dead-letter topic, or give store.dead_letters more room and reload. What could be read after all: " \
          "closedloopctl replay.") \
        X(DEAD_LETTERS_ROOM, NOTICE, "17223f72fe4645e4b9b26d187351800b", \
          "there is room again for records that cannot be read", \
          "The dead-letter topic has taken some, or store.dead_letters was given more room.", \
          "Nothing. Reading goes on.") \
        X(RECORD_SET_ASIDE, WARNING, "7fd629972a6b4c3ba91ea28b74400dbd", \
          "a record could not be read and was set aside", \
          "It is no survey answer as its source describes them: not JSON, not UTF-8, too large, empty, or without " \
          "the id that the source names.", \
          "closedloopctl dead-letters shows it with the reason. If many come, compare sources.d with what is " \
          "really sent: closedloopctl map test SOURCE FILE.") \
        X(FIELD_MISSING, WARNING, "21b9512c5f684fb2bc1bc789eccd881f", \
          "a field is never where its source says", \
          "Answers come, and what the configuration looks for in them is not there: its path is wrong, or the survey " \
          "was changed.", \
          "Compare sources.d with a message: closedloopctl map test SOURCE FILE. Mend the path, or take out a field " \
          "that nobody needs; closedloopctl reload; then closedloopctl replay --source SOURCE --since TIME judges " \
          "again what was passed over.") \
        X(NOTHING_JUDGED, WARNING, "669aa379f2a2456784905fef082f0c96", \
          "hardly an answer can be judged", \
          "The scores that the rules ask for, or the id, are not where the source says, or not on their scale. " \
          "Nobody is told of these answers, however unhappy they are.", \
          "Compare sources.d with a message: closedloopctl map test SOURCE FILE. Mend it, closedloopctl reload, then " \
          "closedloopctl replay --source SOURCE --since TIME judges them again.") \
        X(PASSED_OVER, WARNING, "b815e43d22124857b4d00e8e57659960", \
          "answers were passed over and not judged again", \
          "They came while the mapping of their source did not fit. It was mended, but of these answers nobody has heard.", \
          "Give the command that the line names. Who is known already is not told of twice.") \
        X(SHARE_CHANGED, WARNING, "34f84e1bd44046f3a28a506046965af6", \
          "the share of unhappy answers has changed all at once", \
          "Either something has happened to the customers, or the survey was changed: another scale, other labels, " \
          "other questions.", \
          "Look at some answers with closedloopctl map test SOURCE FILE. If the figures are right, nothing: a restart, " \
          "or a reload with changed rules or paths, begins to compare anew.") \
        X(FITS_AGAIN, NOTICE, "3449cd292f364975aa7e5541c992b124", \
          "a source fits its messages again", \
          "What was missed is there again.", \
          "closedloopctl replay --source SOURCE --since TIME judges again what was passed over meanwhile.") \
        /* ---- messages to people */ \
        X(DELIVERY_FAILED, WARNING, "4ae85d6633484a9d894903b9beb0319a", \
          "a message could not be delivered", \
          "The receiver or the way to it does not work at the moment. It is tried again, and after the channel's " \
          "patience the next channel of that person is used.", \
          "If it goes on: closedloopctl status shows which channel fails and since when, closedloopctl notify test " \
          "CHANNEL PERSON what the receiver says.") \
        X(DELIVERY_REFUSED, WARNING, "28ce9304556943d18b2c6e6a3ef2fd2e", \
          "a message was refused for good", \
          "The receiver does not want this message, whenever it is sent: a wrong address, a login that is refused, " \
          "a form it does not accept. The person's next channel is used at once.", \
          "The line says what the receiver answered. Mend the channel or the person's address, closedloopctl " \
          "reload, then closedloopctl retry DELIVERY if it is still of use.") \
        X(CHANNEL_WORKS, NOTICE, "8fc5b51d4d0748f1931295d6965eac72", \
          "a channel works again", \
          "Its receiver has taken a message after it had failed several times.", \
          "Nothing. What had waited for it goes out now, as fast as the receiver takes it.") \
        X(CHANNEL_GONE, ERR, "7c186d84cb274bd48e275e4c38c84db0", \
          "a receiver is gone", \
          "It answered 404 or 410: the webhook was deleted or revoked. Or the mail server knows no such mailbox " \
          "(5.1.1). The channel is not used for this person any more; their next one is.", \
          "Make a new webhook with the receiver and put its URL into the channel's file, or mend the address in " \
          "people.csv; then closedloopctl reload: that enables the channel again.") \
        X(DEAD_LETTER_KEPT, WARNING, "bcebc0e6035d4ddebedfb3cf8ab8efda", \
          "a dead letter stays in the store", \
          "The broker will never take this record: it is larger than the topic allows, or its headers are not " \
          "ours.", \
          "Nothing is lost: closedloopctl dead-letters shows it. Allow larger records on the topic " \
          "(max.message.bytes) if they are to be there.") \
        X(DEAD_LETTERS_WAIT, WARNING, "e56455e72f7441e88b5941650dfd17a5", \
          "dead letters cannot be written to their topic", \
          "The topic of kafka.dead_letters does not exist, may not be written to, or no broker answers.", \
          "Make the topic or allow WRITE on it. They are kept in the store and tried again each minute.") \
        X(DRILL_FAILED, WARNING, "76c82a1dd72b4b6c865186606b19d5dd", \
          "a drill has failed", \
          "Its made-up unhappy answer has not reached its owner, so a real one may not either.", \
          "closedloopctl drills says how far it came. Its topic has to allow WRITE; closedloopctl map test tries its " \
          "answer. When that is mended, closedloopctl drill sends another.") \
        X(EVENTS_WAIT, WARNING, "f68798bec22d45cfad0af14aee5e7b2b", \
          "events of cases cannot be written to their topic", \
          "The topic of kafka.events does not exist, may not be written to or does not take records of this size, or " \
          "no broker answers.", \
          "Make the topic or allow WRITE on it. They wait in the store, and all of them come as soon as it takes " \
          "them.") \
        X(EVENTS_AGAIN, NOTICE, "b23704f7d11843fcade0a13acc5a08df", \
          "events of cases are written to their topic again", \
          "It takes them again, in the order in which they happened.", \
          "Nothing. None of them is missing.") \
        /* ---- replies by mail */ \
        X(CALENDAR_FAILED, WARNING, "fef050cb838a4912bd0053f2449940f6", \
          "a calendar of absences cannot be read", \
          "Its server does not answer, refuses, or gives something else than a whole calendar; the line says which. " \
          "What it said last goes on, so somebody who has gone on leave since is still told.", \
          "Try its address with curl from this machine; mend absences and closedloopctl reload. Until then " \
          "closedloopctl away tells of an absence. It is tried again by itself.") \
        X(CALENDAR_READ, NOTICE, "075bc3cc605f412ca962f1960e6b1c8c", \
          "a calendar of absences was read", \
          "It works again, or the number of its events that name nobody has changed.", \
          "Nothing, unless somebody is missing in closedloopctl away: then put their name or mail address, as " \
          "people.csv has it, into the title of the event.") \
        X(INBOX_UNREACHABLE, WARNING, "c30cd391c8bb4ffe9f30d6a4a047c79c", \
          "the mailbox for replies cannot be reached", \
          "The mail server of inbox.imap does not answer, its name is not known, its certificate is not trusted, or " \
          "the connection was lost; the rest of the line says which. Replies wait there.", \
          "Ask those who run the mail server; openssl s_client -connect HOST:993 from this machine shows whether the " \
          "way is open, and the certificate. It is tried again by itself.") \
        X(INBOX_LOGIN, WARNING, "49e570e82136438bafe63f1786ba342c", \
          "the mail server refuses the login to the mailbox", \
          "User and password of inbox are not what it expects, or it wants another way to log in, as large providers " \
          "do: a password for this program alone. Replies wait there.", \
          "Mend the password's file or the user, then closedloopctl reload.") \
        X(INBOX_REFUSED, WARNING, "b72805905e06402bbdc28a0e2bf31588", \
          "the mail server refuses to work with the mailbox", \
          "The login works, but the folder of inbox.imap is not there, may only be read, or is out of order; the line " \
          "says what the server answered. Replies wait there.", \
          "Mend inbox.imap and closedloopctl reload, or ask those who run the mail server to let inbox.user mark mails " \
          "as read there.") \
        X(INSTANCE_GONE, WARNING, "6a07fa20a5fa4d16aed800e6f3db4f81", \
          "another instance is gone, and its work is taken over", \
          "It has not been at the database for store.lease: it was killed, its machine is down or stalled, or the " \
          "network is cut. Messages that it was sending at that moment are sent again, with the same id.", \
          "Nothing waits for you. Look at that machine's journal, and start closedloopd there again.") \
        X(INSTANCE_BACK, WARNING, "0ba93b9ac8db480fb56e380238331479", \
          "this instance seemed gone, and has joined the others again", \
          "It had not been at the database for store.lease. The others have done its work meanwhile.", \
          "Nothing, if it happens once. Otherwise look for what stalls this machine or its network, or raise " \
          "store.lease.") \
        X(INBOX_AGAIN, NOTICE, "7a90db7e0ae447298642a0a12366484c", \
          "the mailbox for replies is read again", \
          "What was wrong with it, or with the way to it, is over.", \
          "Nothing. Replies that have waited are taken in now.") \
        X(ANSWERS_UNREACHABLE, WARNING, "49a7539844474f429a6cfe770547fee9", \
          "answers given in a chat cannot be fetched", \
          "Telegram does not answer, or gives them to another program: one bot can be read by one only, and by none that " \
          "has a webhook. The line says which. What people press waits there for a day.", \
          "If it is another program that has this bot, give closedloopd a bot of its own, or set buttons = false in the " \
          "channel. Otherwise it is tried again by itself.") \
        X(ANSWERS_AGAIN, NOTICE, "f40f4b50b42947269494ec2f207e9684", \
          "answers given in a chat are fetched again", \
          "What was wrong is over.", \
          "Nothing. What people have pressed is taken in now.") \
        X(MAIL_BROKEN, ERR, "052041e6c7f8446f99827674c6150086", \
          "a mail could not be fetched and was set aside", \
          "The mail server lists it but does not hand it out, most often because its file is damaged. It may be the " \
          "reply of somebody who has called a customer. It is flagged now, and marked as read.", \
          "Open the mailbox in a mail program and look for the flag. To have it tried again, mark it as unread.")
