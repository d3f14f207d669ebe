PRAGMA page_size = 8192;
PRAGMA auto_vacuum = 0;
PRAGMA application_id = 1129084272;
PRAGMA user_version = 24;
BEGIN TRANSACTION;
CREATE TABLE absence ( person TEXT NOT NULL, from_at INTEGER NOT NULL, until_at INTEGER NOT NULL, delegate TEXT, origin TEXT) STRICT;
CREATE TABLE "address_lost" ( channel TEXT NOT NULL, recipient TEXT NOT NULL, disabled_at INTEGER, reason TEXT, PRIMARY KEY (channel, recipient)) WITHOUT ROWID, STRICT;
CREATE TABLE ageing ( number INTEGER NOT NULL, kind INTEGER NOT NULL, source TEXT NOT NULL, since INTEGER, PRIMARY KEY (number, kind)) WITHOUT ROWID, STRICT;
CREATE TABLE anonymous ( source INTEGER NOT NULL, territory TEXT NOT NULL, answers INTEGER NOT NULL, first_at INTEGER, last_at INTEGER, PRIMARY KEY (source, territory)) WITHOUT ROWID, STRICT;
CREATE TABLE case_event ( case_number INTEGER NOT NULL, sequence INTEGER NOT NULL, kind INTEGER NOT NULL, at INTEGER NOT NULL, act_key TEXT, detail TEXT NOT NULL, PRIMARY KEY (case_number, sequence)) WITHOUT ROWID, STRICT;
INSERT INTO "case_event" VALUES(1,1,0,1798359106721416,NULL,'{"engine":2,"at":1798359106721416,"by":"survey","owner":"ana","submitted":1798359106685000,"window_ends":1798445506685000,"id":"01a2b68e447d8972ae56d3dedab20181","response":"r-1","source":"survey","customer":"c-1","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798359106685000],[1,0,0,1,"ana",1798359226685000],[2,0,1,4,"joe",1798445506685000]]}');
INSERT INTO "case_event" VALUES(1,2,3,1798359106764241,'crm-1','{"engine":2,"at":1798359106764241,"by":"ana","door":"closedloopctl","caller":"root","key":"crm-1","note":"Met her at the hotel","channel":"visit","result":"spoke","is_told":1,"worked":0,"follow_ups":[[2,1,"ana",null,1798359106764241,1798531906764241,0]]}');
INSERT INTO "case_event" VALUES(2,1,0,1798359106721416,NULL,'{"engine":2,"at":1798359106721416,"by":"survey","owner":"ana","submitted":1798359106689000,"window_ends":1798445506689000,"id":"01a2b68e448187229e9932574b7cdf8f","response":"r-2","source":"survey","customer":"c-2","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798359106689000],[1,0,0,1,"ana",1798359226689000],[2,0,1,4,"joe",1798445506689000]]}');
INSERT INTO "case_event" VALUES(2,2,3,1798359106785675,NULL,'{"engine":2,"at":1798359106785675,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","is_told":1,"worked":0,"follow_ups":[[2,1,"ana",null,1798359106785675,1798531906785675,0]]}');
INSERT INTO "case_event" VALUES(2,3,6,1798359106806497,NULL,'{"engine":2,"at":1798359106806497,"by":"ana","door":"closedloopctl","caller":"root","cause":"billing","attempts_needed":3,"outcome":"recovered"}');
INSERT INTO "case_event" VALUES(3,1,0,1798359106721416,NULL,'{"engine":2,"at":1798359106721416,"by":"survey","owner":"ana","submitted":1798359106693000,"window_ends":1798445506693000,"id":"01a2b68e44858a128bfe2922e4e7d551","response":"r-3","source":"survey","customer":"c-3","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798359106693000],[1,0,0,1,"ana",1798359226693000],[2,0,1,4,"joe",1798445506693000]]}');
INSERT INTO "case_event" VALUES(3,2,2,1798359106827761,NULL,'{"engine":2,"at":1798359106827761,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"voicemail","paused_until":1798445506827761,"apart_until":1798445506827761,"is_told":1,"steps":[[1,0,0,1,"ana",1798445506827761],[2,0,1,4,"joe",1798445506827761]]}');
INSERT INTO "case_event" VALUES(4,1,0,1798359106721416,NULL,'{"engine":2,"at":1798359106721416,"by":"survey","owner":"ana","submitted":1798359106697000,"window_ends":1798445506697000,"id":"01a2b68e448981039da0d608cdc5d38e","response":"r-4","source":"survey","customer":"c-4","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798359106697000],[1,0,0,1,"ana",1798359226697000],[2,0,1,4,"joe",1798445506697000]]}');
INSERT INTO "case_event" VALUES(4,2,5,1798359106848323,NULL,'{"engine":2,"at":1798359106848323,"by":"joe","door":"closedloopctl","caller":"root","owner":"ben","is_told":1,"steps":[[0,0,0,0,"ben",1798359106848323],[1,0,0,1,"ben",1798359226697000],[2,0,1,4,"joe",1798445506697000]],"tells":[[0,0,0,8,"ana",1798359106848323]]}');
INSERT INTO "case_event" VALUES(5,1,0,1798359106721416,NULL,'{"engine":2,"at":1798359106721416,"by":"survey","owner":"ana","submitted":1798359106701000,"window_ends":1798445506701000,"id":"01a2b68e448d861a961d71977d0aecd7","response":"r-5","source":"survey","customer":"c-5","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798359106701000],[1,0,0,1,"ana",1798359226701000],[2,0,1,4,"joe",1798445506701000]]}');
INSERT INTO "case_event" VALUES(6,1,0,1798359106721416,NULL,'{"engine":2,"at":1798359106721416,"by":"survey","owner":"ana","submitted":1798359106705000,"window_ends":1798445506705000,"id":"01a2b68e449184239a7356fcba6aaefb","response":"r-6","source":"survey","customer":"c-6","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798359106705000],[1,0,0,1,"ana",1798359226705000],[2,0,1,4,"joe",1798445506705000]]}');
CREATE TABLE cases ( number INTEGER PRIMARY KEY, id BLOB NOT NULL, source INTEGER NOT NULL, customer TEXT, territory TEXT, rule TEXT, policy INTEGER, opened_at INTEGER, state INTEGER NOT NULL, mode INTEGER NOT NULL, severity INTEGER NOT NULL, epoch INTEGER NOT NULL, sequence INTEGER NOT NULL, owner TEXT, owner_is_group INTEGER NOT NULL, submitted_at INTEGER, window_ends_at INTEGER, told_at INTEGER, paused_until INTEGER, attempts INTEGER NOT NULL, last_attempt_at INTEGER, last_attempt_result TEXT, last_attempt_channel TEXT, level INTEGER NOT NULL, responses INTEGER NOT NULL, first_contact_at INTEGER, contacted_at INTEGER, closed_at INTEGER, outcome TEXT, cause TEXT, is_held INTEGER NOT NULL, due_at INTEGER, steps TEXT, attempts_apart INTEGER NOT NULL DEFAULT 0, apart_until INTEGER, news_at INTEGER, follow_ups TEXT, ladder_at INTEGER, silence INTEGER NOT NULL DEFAULT 0, silenced_until INTEGER, is_drill INTEGER NOT NULL DEFAULT 0, account INTEGER NOT NULL DEFAULT 0, cover INTEGER NOT NULL DEFAULT 0, cover_of TEXT, forgotten_at INTEGER, unit TEXT, first_mode INTEGER NOT NULL DEFAULT 0, is_woken INTEGER NOT NULL DEFAULT 0, asked_at INTEGER, promised_at INTEGER, rep TEXT, rep_unit TEXT, department TEXT, value REAL, score REAL, amount REAL, our_delay INTEGER NOT NULL DEFAULT 0, is_told INTEGER NOT NULL DEFAULT 0, worked REAL, second_score REAL, second_at INTEGER, sampled_at INTEGER, confirmation INTEGER) STRICT;
INSERT INTO "cases" VALUES(1,X'01A2B68E447D8972AE56D3DEDAB20181',1,'c-1','UKI','detractor',1,1798359106721416,2,0,1,1,2,'ana',0,1798359106685000,1798445506685000,NULL,NULL,0,NULL,NULL,NULL,0,1,1798359106764241,1798359106764241,NULL,NULL,NULL,0,1798531906764241,NULL,0,NULL,NULL,'[[2,1,"ana",null,1798359106764241,1798531906764241,0]]',NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798359106685000,1798445506685000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,0.0,NULL,NULL,NULL,NULL);
INSERT INTO "cases" VALUES(2,X'01A2B68E448187229E9932574B7CDF8F',1,'c-2','UKI','detractor',1,1798359106721416,3,0,1,1,3,'ana',0,1798359106689000,1798445506689000,NULL,NULL,0,NULL,NULL,NULL,0,1,1798359106785675,1798359106785675,1798359106806497,'recovered','billing',0,NULL,NULL,0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798359106689000,1798445506689000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,0.0,NULL,NULL,NULL,NULL);
INSERT INTO "cases" VALUES(3,X'01A2B68E44858A128BFE2922E4E7D551',1,'c-3','UKI','detractor',1,1798359106721416,1,0,1,1,2,'ana',0,1798359106693000,1798445506693000,NULL,1798445506827761,1,1798359106827761,'voicemail','phone',0,1,NULL,NULL,NULL,NULL,NULL,0,1798445506827761,'[[1,0,0,1,"ana",1798445506827761],[2,0,1,4,"joe",1798445506827761]]',1,1798445506827761,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798359106693000,1798445506693000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "cases" VALUES(4,X'01A2B68E448981039DA0D608CDC5D38E',1,'c-4','UKI','detractor',1,1798359106721416,1,0,1,2,2,'ben',0,1798359106697000,1798445506697000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1798359226697000,'[[1,0,0,1,"ben",1798359226697000],[2,0,1,4,"joe",1798445506697000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798359106697000,1798445506697000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "cases" VALUES(5,X'01A2B68E448D861A961D71977D0AECD7',1,'c-5','UKI','detractor',1,1798359106721416,1,0,1,1,1,'ana',0,1798359106701000,1798445506701000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1798359226701000,'[[1,0,0,1,"ana",1798359226701000],[2,0,1,4,"joe",1798445506701000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798359106701000,1798445506701000,NULL,NULL,NULL,NULL,2.0,NULL,0,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "cases" VALUES(6,X'01A2B68E449184239A7356FCBA6AAEFB',1,'c-6','UKI','detractor',1,1798359106721416,1,0,1,1,1,'ana',0,1798359106705000,1798445506705000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1798359226705000,'[[1,0,0,1,"ana",1798359226705000],[2,0,1,4,"joe",1798445506705000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798359106705000,1798445506705000,NULL,NULL,NULL,NULL,2.0,NULL,0,0,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE channel_state ( name TEXT PRIMARY KEY, failing_since INTEGER, told_at INTEGER, again_at INTEGER, detail TEXT) WITHOUT ROWID, STRICT;
CREATE TABLE dead_letter ( number INTEGER PRIMARY KEY, topic TEXT NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, record_at INTEGER, reason TEXT NOT NULL, key BLOB, value BLOB, headers TEXT, recorded_at INTEGER, state INTEGER NOT NULL, bytes INTEGER NOT NULL, log INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "dead_letter" VALUES(1,'responses',0,0,1798359106716000,'not JSON',NULL,X'6E6F74204A534F4E','[]',1798359106721416,0,10,0);
CREATE TABLE delivery ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, epoch INTEGER NOT NULL, rung INTEGER NOT NULL, occurrence INTEGER NOT NULL, sequence INTEGER NOT NULL, recipient TEXT NOT NULL, channel TEXT NOT NULL, why INTEGER NOT NULL, message INTEGER NOT NULL, state INTEGER NOT NULL, due_at INTEGER, next_at INTEGER, first_tried_at INTEGER, ended_at INTEGER, attempts INTEGER NOT NULL, code INTEGER NOT NULL, detail TEXT, late INTEGER NOT NULL, fell_over INTEGER NOT NULL, note TEXT, language TEXT, receipt TEXT, changes TEXT, instead_of TEXT, hold INTEGER NOT NULL DEFAULT 0, list INTEGER NOT NULL DEFAULT 0, rank INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "delivery" VALUES(1,1,1,0,0,1,'ana','hook',0,0,1,1798359106685000,NULL,1798359106754671,1798359106754671,1,200,'HTTP 200',36416,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(2,2,1,0,0,1,'ana','hook',0,0,1,1798359106689000,NULL,1798359106754671,1798359106754671,1,200,'HTTP 200',32416,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(3,3,1,0,0,1,'ana','hook',0,0,1,1798359106693000,NULL,1798359106754671,1798359106754671,1,200,'HTTP 200',28416,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(4,4,1,0,0,1,'ana','hook',0,0,1,1798359106697000,NULL,1798359106754671,1798359106754671,1,200,'HTTP 200',24416,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(5,5,1,0,0,1,'ana','hook',0,0,1,1798359106701000,NULL,1798359106754671,1798359106754671,1,200,'HTTP 200',20416,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(6,6,1,0,0,1,'ana','hook',0,0,1,1798359106705000,NULL,1798359106754671,1798359106754671,1,200,'HTTP 200',16416,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(7,4,2,-2,0,2,'ana','hook',0,8,1,1798359106848323,NULL,1798359106868944,1798359106868944,1,200,'HTTP 200',0,0,'Ben Okoye',NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(8,4,2,0,0,2,'ben','chat',0,0,1,1798359106848323,NULL,1798359106868944,1798359106868944,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
CREATE TABLE digest ( number INTEGER PRIMARY KEY, reader TEXT NOT NULL, kind INTEGER NOT NULL, end_day INTEGER NOT NULL, is_asked_for INTEGER NOT NULL, due_at INTEGER NOT NULL, rating INTEGER NOT NULL) STRICT;
CREATE TABLE drill ( number INTEGER PRIMARY KEY, began_at INTEGER NOT NULL, read_at INTEGER, told_at INTEGER, ends_at INTEGER NOT NULL, case_number INTEGER NOT NULL, fault TEXT, is_over INTEGER NOT NULL) STRICT;
CREATE TABLE figure ( one INTEGER PRIMARY KEY CHECK (one = 1), cases_open INTEGER NOT NULL, cases_contacted INTEGER NOT NULL, cases_closed INTEGER NOT NULL, deliveries_pending INTEGER NOT NULL, deliveries_failed INTEGER NOT NULL, dead_letters INTEGER NOT NULL, dead_letter_bytes INTEGER NOT NULL, overdue INTEGER NOT NULL, overdue_at INTEGER) STRICT;
INSERT INTO "figure" VALUES(1,4,1,1,0,0,1,10,0,1798359106635648);
CREATE TABLE followed ( unit TEXT NOT NULL, day INTEGER NOT NULL, case_number INTEGER NOT NULL, mode INTEGER NOT NULL, source INTEGER NOT NULL, asked_at INTEGER NOT NULL, promised_at INTEGER NOT NULL, ends_at INTEGER, value REAL, reached_at INTEGER, second_score REAL, second_at INTEGER, kept REAL, minutes INTEGER NOT NULL, untimed INTEGER NOT NULL, PRIMARY KEY (unit, day, case_number)) WITHOUT ROWID, STRICT;
CREATE TABLE forgetting ( one INTEGER PRIMARY KEY CHECK (one = 1), last_case INTEGER NOT NULL, last_letter INTEGER NOT NULL, round_at INTEGER, asked_at INTEGER) STRICT;
INSERT INTO "forgetting" VALUES(1,0,0,NULL,NULL);
CREATE TABLE forgotten (mark TEXT PRIMARY KEY, at INTEGER NOT NULL) WITHOUT ROWID, STRICT;
CREATE TABLE gate ( recipient TEXT NOT NULL, channel TEXT NOT NULL, kind INTEGER NOT NULL, passed_at INTEGER, list INTEGER NOT NULL, PRIMARY KEY (recipient, channel, kind)) WITHOUT ROWID, STRICT;
CREATE TABLE instance ( id INTEGER PRIMARY KEY, seat INTEGER NOT NULL, name TEXT NOT NULL, version TEXT NOT NULL, config TEXT, state TEXT, started_at INTEGER NOT NULL, seen_at INTEGER NOT NULL, expires_at INTEGER NOT NULL, heard INTEGER NOT NULL) STRICT;
CREATE TABLE kafka_attempt ( topic TEXT NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, deaths INTEGER NOT NULL, PRIMARY KEY (topic, partition, record_offset)) WITHOUT ROWID, STRICT;
CREATE TABLE kafka_event ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, sequence INTEGER NOT NULL, type TEXT NOT NULL) STRICT;
CREATE TABLE kafka_gap ( number INTEGER PRIMARY KEY, topic TEXT NOT NULL, partition INTEGER NOT NULL, from_offset INTEGER NOT NULL, to_offset INTEGER NOT NULL, why INTEGER NOT NULL, found_at INTEGER) STRICT;
CREATE TABLE kafka_offset ( topic TEXT NOT NULL, partition INTEGER NOT NULL, next_offset INTEGER NOT NULL, generation INTEGER NOT NULL, anchor_offset INTEGER NOT NULL, anchor_at INTEGER, anchor_hash INTEGER NOT NULL, log INTEGER NOT NULL DEFAULT 0, PRIMARY KEY (topic, partition)) WITHOUT ROWID, STRICT;
INSERT INTO "kafka_offset" VALUES('responses',0,7,0,0,1798359106716000,-5906647260345918321,0);
CREATE TABLE lease ( name TEXT PRIMARY KEY, instance INTEGER NOT NULL) WITHOUT ROWID, STRICT;
CREATE TABLE meta (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID, STRICT;
INSERT INTO "meta" VALUES('calendars','8627498199627768581 7014683829651283273 1998740242407630071 4899239400404246153 ');
INSERT INTO "meta" VALUES('clock','1798359106630333 4481892114 398342205');
INSERT INTO "meta" VALUES('installation','90d97217f0e28c2b');
INSERT INTO "meta" VALUES('kafka_cluster','cuS7yqJeRFm2rZT780aG5Q');
INSERT INTO "meta" VALUES('reply_key','6ffe2569b20aae53f38f98fe04cf330cf0f7ca7a90a17ec7');
CREATE TABLE name ( number INTEGER PRIMARY KEY, text TEXT NOT NULL UNIQUE) STRICT;
INSERT INTO "name" VALUES(1,'survey');
INSERT INTO "name" VALUES(2,'responses');
CREATE TABLE news ( sequence INTEGER PRIMARY KEY, instance INTEGER NOT NULL, items TEXT NOT NULL) STRICT;
CREATE TABLE passed (recipient TEXT NOT NULL, at INTEGER NOT NULL) STRICT;
CREATE TABLE policy ( number INTEGER PRIMARY KEY, name TEXT NOT NULL, version INTEGER NOT NULL, kept_at INTEGER, text TEXT NOT NULL) STRICT;
INSERT INTO "policy" VALUES(1,'one-day',1,1798359106617754,'policy = {
  name = "one-day";
  window = "24 hours";
  least_notice = "0 minutes";
  ladder = (
    {
      after = "0 minutes";
      tell = ( "owner" );
      message = "alert";
      at = "any time";
    },
    {
      after = "2 minutes";
      tell = ( "owner" );
      message = "reminder";
      at = "any time";
    },
    {
      after = "window";
      tell = ( "manager" );
      message = "window-missed";
      at = "any time";
      repeat = "1 day";
    }
  );
};
');
CREATE TABLE promoter ( number INTEGER PRIMARY KEY, source INTEGER NOT NULL, customer TEXT NOT NULL, response_id TEXT NOT NULL, topic INTEGER NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, submitted_at INTEGER NOT NULL, thanked_at INTEGER, fields TEXT) STRICT;
CREATE TABLE response ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, source INTEGER NOT NULL, response_id TEXT NOT NULL, topic INTEGER NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, record_at INTEGER, submitted_at INTEGER, recorded_at INTEGER, submitted_note INTEGER NOT NULL, fields TEXT, trail TEXT, traceparent TEXT, log INTEGER NOT NULL DEFAULT 0, settles_at INTEGER, changed_at INTEGER, changes INTEGER NOT NULL DEFAULT 0, is_withdrawn INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "response" VALUES(1,1,1,'r-1',2,0,1,1798359106716000,1798359106685000,1798359106721416,0,'{"id":"r-1","submitted":"2026-12-27T08:11:46.685Z","customer":"c-1","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0);
INSERT INTO "response" VALUES(2,2,1,'r-2',2,0,2,1798359106716000,1798359106689000,1798359106721416,0,'{"id":"r-2","submitted":"2026-12-27T08:11:46.689Z","customer":"c-2","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0);
INSERT INTO "response" VALUES(3,3,1,'r-3',2,0,3,1798359106716000,1798359106693000,1798359106721416,0,'{"id":"r-3","submitted":"2026-12-27T08:11:46.693Z","customer":"c-3","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0);
INSERT INTO "response" VALUES(4,4,1,'r-4',2,0,4,1798359106716000,1798359106697000,1798359106721416,0,'{"id":"r-4","submitted":"2026-12-27T08:11:46.697Z","customer":"c-4","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0);
INSERT INTO "response" VALUES(5,5,1,'r-5',2,0,5,1798359106716000,1798359106701000,1798359106721416,0,'{"id":"r-5","submitted":"2026-12-27T08:11:46.701Z","customer":"c-5","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0);
INSERT INTO "response" VALUES(6,6,1,'r-6',2,0,6,1798359106716000,1798359106705000,1798359106721416,0,'{"id":"r-6","submitted":"2026-12-27T08:11:46.705Z","customer":"c-6","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0);
CREATE TABLE shift ( unit TEXT NOT NULL, case_number INTEGER NOT NULL, cause TEXT, first_day INTEGER NOT NULL, last_day INTEGER NOT NULL, PRIMARY KEY (unit, case_number)) WITHOUT ROWID, STRICT;
CREATE TABLE signal ( kind INTEGER NOT NULL, name TEXT NOT NULL, day INTEGER NOT NULL, words TEXT NOT NULL, is_told INTEGER NOT NULL DEFAULT 0, PRIMARY KEY (kind, name)) WITHOUT ROWID, STRICT;
CREATE TABLE silence ( number INTEGER PRIMARY KEY, state INTEGER NOT NULL, rule TEXT, source TEXT, territory TEXT, customer TEXT, unit TEXT, severity INTEGER NOT NULL, author TEXT NOT NULL, reason TEXT, began_at INTEGER NOT NULL, remind_at INTEGER NOT NULL, ends_at INTEGER NOT NULL, changed_by TEXT) STRICT;
CREATE TABLE sweep ( list INTEGER NOT NULL, state INTEGER NOT NULL, after_entry INTEGER NOT NULL, PRIMARY KEY (list, state)) WITHOUT ROWID, STRICT;
CREATE TABLE tally ( kind INTEGER NOT NULL, name TEXT NOT NULL, day INTEGER NOT NULL, answers INTEGER NOT NULL, unhappy INTEGER NOT NULL, messages INTEGER NOT NULL, acts INTEGER NOT NULL, PRIMARY KEY (kind, name, day)) WITHOUT ROWID, STRICT;
CREATE UNIQUE INDEX response_id ON response (response_id, source);
CREATE INDEX response_case ON response (case_number);
CREATE UNIQUE INDEX case_id ON cases (id);
CREATE INDEX case_customer ON cases (customer, source) WHERE customer IS NOT NULL;
CREATE INDEX case_due ON cases (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX case_not_closed ON cases (state, mode, window_ends_at) WHERE state < 3;
CREATE UNIQUE INDEX delivery_key ON delivery (case_number, epoch, rung, occurrence, recipient, channel);
CREATE UNIQUE INDEX policy_version ON policy (name, version);
CREATE INDEX dead_letter_state ON dead_letter (state);
CREATE UNIQUE INDEX response_place ON response (record_offset, partition, topic, log);
CREATE UNIQUE INDEX dead_letter_place ON dead_letter (topic, partition, record_offset, log);
CREATE INDEX dead_letter_bytes ON dead_letter (state) WHERE bytes > 0;
CREATE INDEX dead_letter_poison ON dead_letter (recorded_at) WHERE reason = 'poison' AND state < 3;
CREATE INDEX case_event_act ON case_event (act_key) WHERE act_key IS NOT NULL;
CREATE INDEX delivery_due ON delivery (state, channel, next_at) WHERE state = 0 OR state = 2;
CREATE INDEX case_owner ON cases (owner, state, window_ends_at) WHERE state < 3 AND mode = 0;
CREATE UNIQUE INDEX promoter_customer ON promoter (customer);
CREATE INDEX promoter_age ON promoter (submitted_at);
CREATE INDEX response_settles ON response (settles_at) WHERE settles_at IS NOT NULL;
CREATE INDEX silence_in_force ON silence (number) WHERE state < 3;
CREATE INDEX case_silence ON cases (silence) WHERE silence > 0;
CREATE INDEX drill_case ON drill (case_number);
CREATE INDEX case_account ON cases (account) WHERE account <> 0;
CREATE INDEX ageing_oldest ON ageing (kind, source, since);
CREATE INDEX delivery_entry ON delivery (list, state) WHERE list > 0;
CREATE INDEX delivery_rank ON delivery (list, rank) WHERE list > 0;
CREATE INDEX passed_recipient ON passed (recipient, at);
CREATE INDEX case_woken ON cases (asked_at) WHERE is_woken = 1;
CREATE UNIQUE INDEX digest_key ON digest (reader, kind, end_day) WHERE is_asked_for = 0;
CREATE INDEX digest_reader ON digest (reader, number);
CREATE INDEX followed_case ON followed (case_number);
CREATE VIEW v_case AS SELECT -- one row a case: a dissatisfied customer until somebody has reached them
   number AS "number" -- the short number that people use
,  substr(lower(hex(id)), 1, 8) || '-' || substr(lower(hex(id)), 9, 4) || '-' || substr(lower(hex(id)), 13, 4) || '-' || substr(lower(hex(id)), 17, 4) || '-' || substr(lower(hex(id)), 21, 12) AS "id" -- UUID; the same answer always opens the case with the same id, also after a restored backup
,  CASE state WHEN 0 THEN 'new' WHEN 1 THEN 'open' WHEN 2 THEN 'contacted' WHEN 3 THEN 'closed' END AS "state" -- open: nobody has reached the customer; contacted: reached; closed: with an outcome
,  CASE mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- live; shadow: kept and measured, nobody is told; control: likewise, to compare a pilot with; too-old: the answer was too old to alert; unit: about no customer, but a unit whose share of unhappy answers has shifted
,  CASE severity WHEN 0 THEN 'low' WHEN 1 THEN 'normal' WHEN 2 THEN 'high' WHEN 3 THEN 'critical' END AS "severity" -- low, normal, high, critical: the highest of its answers
,  (SELECT text FROM name WHERE name.number = cases.source) AS "source" -- where its answers come from, a name of the configuration
,  customer AS "customer" -- id of the customer; null: anonymous, or forgotten
,  territory AS "territory" -- territory of the first answer
,  unit AS "unit" -- in the mode unit: which
,  rule AS "rule" -- the rule that flagged the first answer
,  (SELECT name FROM policy WHERE policy.number = cases.policy) AS "policy" -- the policy that the case follows
,  (SELECT version FROM policy WHERE policy.number = cases.policy) AS "policy_version" -- its version: a case keeps the one it was opened under
,  owner AS "owner" -- id of the person or group it belongs to
,  owner_is_group AS "owner_is_group" -- 1: a group, until one of its members claims the case
,  strftime('%Y-%m-%dT%H:%M:%S', (submitted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (submitted_at) / 1000 % 1000) AS "submitted_at" -- when the customer answered; of a case that opened again: the latest time
, submitted_at AS "submitted_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (opened_at) / 1000000, 'unixepoch') || printf('.%03dZ', (opened_at) / 1000 % 1000) AS "opened_at" -- when the case was first opened
, opened_at AS "opened_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (window_ends_at) / 1000000, 'unixepoch') || printf('.%03dZ', (window_ends_at) / 1000 % 1000) AS "window_ends_at" -- until when the customer was to be reached
, window_ends_at AS "window_ends_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1))) / 1000000, 'unixepoch') || printf('.%03dZ', (coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1))) / 1000 % 1000) AS "told_at" -- when the owner's alert was accepted by their channel
, coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1)) AS "told_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (contacted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (contacted_at) / 1000 % 1000) AS "contacted_at" -- when the customer was reached, since the case was last opened
, contacted_at AS "contacted_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (closed_at) / 1000000, 'unixepoch') || printf('.%03dZ', (closed_at) / 1000 % 1000) AS "closed_at" -- when it was closed
, closed_at AS "closed_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (first_contact_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_contact_at) / 1000 % 1000) AS "first_contact_at" -- when the customer was reached for the first time in this case
, first_contact_at AS "first_contact_at_us"
,  (contacted_at - submitted_at) / 1000000 AS "seconds_to_contact" -- from the answer to the contact, nights and weekends included
,  contacted_at <= window_ends_at AS "is_in_time" -- 1: reached within the window; null: not reached yet
,  attempts AS "attempts" -- attempts that did not reach the customer, since the case was last opened
,  strftime('%Y-%m-%dT%H:%M:%S', (last_attempt_at) / 1000000, 'unixepoch') || printf('.%03dZ', (last_attempt_at) / 1000 % 1000) AS "last_attempt_at" -- the last of them
, last_attempt_at AS "last_attempt_at_us"
,  last_attempt_channel AS "last_attempt_channel" -- how: phone, visit, email, chat
,  last_attempt_result AS "last_attempt_result" -- what came of it: no-answer, voicemail, bounced, ...
,  attempts_apart AS "attempts_apart" -- attempts that count towards unreachable: they are apart as the policy's pause says
,  strftime('%Y-%m-%dT%H:%M:%S', (apart_until) / 1000000, 'unixepoch') || printf('.%03dZ', (apart_until) / 1000 % 1000) AS "apart_until" -- from when another attempt counts
, apart_until AS "apart_until_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (paused_until) / 1000000, 'unixepoch') || printf('.%03dZ', (paused_until) / 1000 % 1000) AS "paused_until" -- until when an attempt holds the ladder back
, paused_until AS "paused_until_us"
,  level AS "level" -- rungs that told somebody other than the owner, since the case was last opened
,  responses AS "responses" -- how many unhappy answers it holds
,  epoch AS "epoch" -- how often its ladder was started: 1, more after it was opened or handed over again
,  sequence AS "events" -- number of its last event
,  outcome AS "outcome" -- of a closed case: recovered, partly, lost, declined, wrong-person, already-handled, duplicate, not-a-complaint, unreachable; withdrawn: the customer has changed the answer; reached-before: in another case, within the quarantine; forgotten: it was not closed when its customer was erased
,  cause AS "cause" -- root cause, as it was given at the close
,  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "next_step_at" -- when the ladder looks at it next; null: it waits for nothing
, due_at AS "next_step_at_us"
,  is_held AS "is_held" -- 1: a step is due and waits for the fate of the owner's alert
,  nullif(silence, 0) AS "silence" -- the silence that holds its ladder back now
,  strftime('%Y-%m-%dT%H:%M:%S', (silenced_until) / 1000000, 'unixepoch') || printf('.%03dZ', (silenced_until) / 1000 % 1000) AS "silenced_until" -- until when a silence holds it back, or has held it
, silenced_until AS "silenced_until_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (forgotten_at) / 1000000, 'unixepoch') || printf('.%03dZ', (forgotten_at) / 1000 % 1000) AS "forgotten_at" -- when it was erased who the customer is
, forgotten_at AS "forgotten_at_us"
,  cover_of AS "taken_over_from" -- who was away, has left, was over their budget or stood in, so that it came to its owner
FROM cases WHERE is_drill = 0;
CREATE VIEW v_fact AS SELECT -- one row a case, as the figures of reports count it
   number AS "number" -- of the case
,  CASE first_mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- as in v_case, at asked_at
,  strftime('%Y-%m-%dT%H:%M:%S', (asked_at) / 1000000, 'unixepoch') || printf('.%03dZ', (asked_at) / 1000 % 1000) AS "asked_at" -- the first answer; of a case that became live before any contact, when it did
, asked_at AS "asked_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (promised_at) / 1000000, 'unixepoch') || printf('.%03dZ', (promised_at) / 1000 % 1000) AS "promised_at" -- the end of that answer's window
, promised_at AS "promised_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (first_contact_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_contact_at) / 1000 % 1000) AS "reached_at" -- the first contact
, first_contact_at AS "reached_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (closed_at) / 1000000, 'unixepoch') || printf('.%03dZ', (closed_at) / 1000 % 1000) AS "closed_at" -- null: it is not closed
, closed_at AS "closed_at_us"
,  coalesce(rep, owner) AS "rep" -- who had it at the first contact or at the end of the window, whichever came first
,  rep_unit AS "unit" -- theirs, when they got it
,  department AS "department" -- the field of that answer
,  territory AS "territory" -- as in v_case
,  rule AS "rule" -- likewise
,  (SELECT text FROM name WHERE name.number = source) AS "source" -- likewise
,  outcome AS "outcome" -- likewise
,  cause AS "cause" -- likewise
,  coalesce(amount, value) AS "worth" -- the amount of the close, else the field reports.value
,  our_delay / 1000000 AS "our_delay_seconds" -- the owner's working time from asked_at until they were told, as known at the case's last event
,  worked AS "worked_seconds" -- the owner's working time from asked_at to reached_at
,  score AS "score" -- of that answer, on a scale of 0 to 10
,  second_score AS "second_score" -- likewise, of the customer's next answer after the contact; without one, after the window
,  strftime('%Y-%m-%dT%H:%M:%S', (second_at) / 1000000, 'unixepoch') || printf('.%03dZ', (second_at) / 1000 % 1000) AS "second_at" -- when that was given
, second_at AS "second_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (sampled_at) / 1000000, 'unixepoch') || printf('.%03dZ', (sampled_at) / 1000 % 1000) AS "sampled_at" -- when the survey tool was told to ask about the contact
, sampled_at AS "sampled_at_us"
,  CASE confirmation WHEN 2 THEN 0 WHEN 3 THEN 1 END AS "confirmed" -- 1: the customer says that they were reached; 0: that they were not
FROM cases f WHERE is_drill = 0 AND first_mode <> 3;
CREATE VIEW v_response AS SELECT -- one row an answer that asked for a call
   number AS "number" -- counts the answers that were flagged; one that changes gets a new one
,  nullif(case_number, 0) AS "case_number" -- the case it opened or joined; null: it waits for more of itself
,  (SELECT text FROM name WHERE name.number = response.source) AS "source" -- where it comes from, a name of the configuration
,  response_id AS "response_id" -- its id there; TOPIC/PARTITION/OFFSET where answers have none, and /LOG if that is not 0
,  (SELECT text FROM name WHERE name.number = response.topic) AS "topic" -- its place in Kafka: topic,
,  partition AS "partition" -- partition
,  record_offset AS "offset" -- and offset
,  log AS "log" -- the log that it stands in, as in v_offset
,  strftime('%Y-%m-%dT%H:%M:%S', (record_at) / 1000000, 'unixepoch') || printf('.%03dZ', (record_at) / 1000 % 1000) AS "record_at" -- the record's own time
, record_at AS "record_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (submitted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (submitted_at) / 1000 % 1000) AS "submitted_at" -- when the customer answered
, submitted_at AS "submitted_at_us"
,  CASE submitted_note WHEN 0 THEN 'given' WHEN 1 THEN 'missing' WHEN 2 THEN 'unreadable' WHEN 3 THEN 'in-future' WHEN 4 THEN 'undated' END AS "submitted_note" -- given; else the record's time is used, because it was missing, unreadable, or in-future: later than the record; undated: the record has none either, when it arrived is used
,  strftime('%Y-%m-%dT%H:%M:%S', (recorded_at) / 1000000, 'unixepoch') || printf('.%03dZ', (recorded_at) / 1000 % 1000) AS "recorded_at" -- when it was stored here; what is lost until then is our delay
, recorded_at AS "recorded_at_us"
,  fields AS "fields" -- the fields that were read from it, as a JSON object
,  trail AS "trail" -- which rules and routes were tried and what decided, as JSON
,  traceparent AS "traceparent" -- W3C trace context of the record, if it had one
,  strftime('%Y-%m-%dT%H:%M:%S', (settles_at) / 1000000, 'unixepoch') || printf('.%03dZ', (settles_at) / 1000 % 1000) AS "settles_at" -- until when it waits for more of itself; null: it is in a case
, settles_at AS "settles_at_us"
,  changes AS "changes" -- how often it came again, changed; its place is that of the last time
,  is_withdrawn AS "is_withdrawn" -- 1: it was changed into one that asks for no call
FROM response WHERE case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0);
CREATE VIEW v_case_event AS SELECT -- one row for each thing that happened to a case
   case_number AS "case_number" -- whose event it is
,  sequence AS "sequence" -- 1, 2, ... within its case
,  CASE kind WHEN 0 THEN 'flagged' WHEN 1 THEN 'due' WHEN 2 THEN 'attempt' WHEN 3 THEN 'contact' WHEN 4 THEN 'claim' WHEN 5 THEN 'assign' WHEN 6 THEN 'close' WHEN 7 THEN 'undo' WHEN 8 THEN 'reopen' WHEN 9 THEN 'plan' WHEN 10 THEN 'appointment' WHEN 11 THEN 'commit' WHEN 12 THEN 'refer' WHEN 13 THEN 'kept' WHEN 14 THEN 'escalate' WHEN 15 THEN 'note' WHEN 16 THEN 'changed' WHEN 17 THEN 'forget' END AS "event" -- flagged: an unhappy answer; changed: it says something else now; due: the ladder, or a follow-up; anything else: what a person did
,  strftime('%Y-%m-%dT%H:%M:%S', (at) / 1000000, 'unixepoch') || printf('.%03dZ', (at) / 1000 % 1000) AS "recorded_at" -- when it was recorded: what the ladder goes by
, at AS "recorded_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (coalesce(json_extract(detail, '$.happened'), at)) / 1000000, 'unixepoch') || printf('.%03dZ', (coalesce(json_extract(detail, '$.happened'), at)) / 1000 % 1000) AS "happened_at" -- when it happened, as the person says
, coalesce(json_extract(detail, '$.happened'), at) AS "happened_at_us"
,  json_extract(detail, '$.by') AS "by_whom" -- id of the person; or survey, quarantine, clock, roster, administrator
,  json_extract(detail, '$.door') AS "door" -- of an act: how it was told: closedloopctl
,  json_extract(detail, '$.caller') AS "caller" -- who told it there, as the door knows them: a user of this machine, or uid N
,  act_key AS "act_key" -- the sender's key of an act: the same key twice is one act
,  strftime('%Y-%m-%dT%H:%M:%S', (json_extract(detail, '$.due')) / 1000000, 'unixepoch') || printf('.%03dZ', (json_extract(detail, '$.due')) / 1000 % 1000) AS "due_at" -- of plan, appointment, commit and refer: when it is to be
, json_extract(detail, '$.due') AS "due_at_us"
,  json_extract(detail, '$.keeper') AS "keeper" -- of commit and refer: who has to do it
,  json_extract(detail, '$.keeps') AS "keeps" -- of kept: the sequence of what was promised
,  json_extract(detail, '$.reached_in') AS "reached_in" -- the case whose contact has spared the customer a second call
,  json_extract(detail, '$.undoes') AS "undoes" -- of undo: the sequence of the act that was taken back
,  json_extract(detail, '$.response') AS "response_id" -- of flagged and changed: the answer
,  json_extract(detail, '$.owner') AS "owner" -- whom the case belongs to from then on, if it changed
,  json_extract(detail, '$.channel') AS "channel" -- of attempt and contact: phone, visit, email, chat
,  json_extract(detail, '$.result') AS "result" -- of attempt and contact: no-answer, voicemail, spoke, ...
,  json_extract(detail, '$.minutes') AS "minutes" -- of attempt and contact: how much work it was, if that was said
,  json_extract(detail, '$.note') AS "note" -- what the person wrote
,  json_extract(detail, '$.outcome') AS "outcome" -- of close
,  json_extract(detail, '$.cause') AS "cause" -- of close: root cause
,  json_extract(detail, '$.amount') AS "amount" -- of close: money at stake or saved, in the company's currency
,  json_extract(detail, '$.reference') AS "reference" -- of close: ticket, order, credit note
,  json_extract(detail, '$.credit') AS "credit" -- of close: departments and people whose work helped
,  coalesce(json_extract(detail, '$.may_quote'), 0) AS "may_quote" -- of close: 1: the customer may be quoted
,  detail AS "detail" -- the whole event as JSON; a case's events replayed give the case
FROM case_event WHERE case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0);
CREATE VIEW v_commitment AS SELECT -- one row for each promise to a customer that was not taken back
   case_number AS "case_number" -- of which case
,  sequence AS "sequence" -- the event with which it was promised
,  json_extract(detail, '$.note') AS "what" -- what was promised to the customer
,  json_extract(detail, '$.by') AS "by_whom" -- who told it
,  json_extract(detail, '$.keeper') AS "keeper" -- who has to do it: a person or a group
,  strftime('%Y-%m-%dT%H:%M:%S', (at) / 1000000, 'unixepoch') || printf('.%03dZ', (at) / 1000 % 1000) AS "promised_at" -- when it was told
, at AS "promised_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (json_extract(detail, '$.due')) / 1000000, 'unixepoch') || printf('.%03dZ', (json_extract(detail, '$.due')) / 1000 % 1000) AS "due_at" -- by when
, json_extract(detail, '$.due') AS "due_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', ((SELECT max(k.at) FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 13 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence))) / 1000000, 'unixepoch') || printf('.%03dZ', ((SELECT max(k.at) FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 13 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence))) / 1000 % 1000) AS "kept_at" -- when somebody said that it is done; null: not yet
, (SELECT max(k.at) FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 13 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence)) AS "kept_at_us"
FROM case_event p WHERE p.kind IN (11, 12) AND case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0) AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = p.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = p.sequence);
CREATE VIEW v_delivery AS SELECT -- one row a message to one recipient on one channel
   number AS "number" -- as shown by closedloopctl deliveries
,  nullif(case_number, 0) AS "case_number" -- null: not about a case
,  epoch AS "epoch" -- the start of the ladder that it belongs to
,  CASE WHEN rung >= 0 THEN rung END AS "rung" -- rung of the policy's ladder, from 0; null: told of an event
,  occurrence AS "occurrence" -- 0, then 1, 2, ... of a rung that repeats
,  sequence AS "event" -- the case event that decided it
,  recipient AS "recipient" -- id of the person, or channel:NAME
,  channel AS "channel" -- name of the channel
,  CASE why WHEN 0 THEN 'owner' WHEN 1 THEN 'manager' WHEN 2 THEN 'director' WHEN 3 THEN 'delegate' WHEN 4 THEN 'inform' WHEN 5 THEN 'group' WHEN 6 THEN 'person' WHEN 7 THEN 'field' WHEN 8 THEN 'channel' WHEN 9 THEN 'catch-all' END AS "why" -- what the recipient is to the case
,  CASE message WHEN 0 THEN 'alert' WHEN 1 THEN 'reminder' WHEN 2 THEN 'help-needed' WHEN 3 THEN 'help-told' WHEN 4 THEN 'window-missed' WHEN 5 THEN 'waiting-list' WHEN 6 THEN 'joined' WHEN 7 THEN 'reopened' WHEN 8 THEN 'claimed' WHEN 9 THEN 'contacted' WHEN 10 THEN 'closed' WHEN 11 THEN 'too-old' WHEN 12 THEN 'operator' WHEN 13 THEN 'test' WHEN 14 THEN 'did-you-meet' WHEN 15 THEN 'how-it-ended' WHEN 16 THEN 'commitment' WHEN 17 THEN 'commitment-due' WHEN 18 THEN 'commitment-settled' WHEN 19 THEN 'link' WHEN 20 THEN 'answer' WHEN 21 THEN 'changed' WHEN 22 THEN 'signal' WHEN 23 THEN 'no-second-call' WHEN 24 THEN 'handed-on' WHEN 25 THEN 'list' WHEN 26 THEN 'thanks' WHEN 27 THEN 'shift' WHEN 28 THEN 'digest' WHEN 29 THEN 'win-undone' END AS "message" -- which message: alert, reminder, ...
,  CASE state WHEN 0 THEN 'pending' WHEN 1 THEN 'accepted' WHEN 2 THEN 'failed' WHEN 3 THEN 'dropped' END AS "state" -- pending; accepted by the channel; failed for good or given up; dropped: the customer was reached before, or another channel was faster
,  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "due_at" -- when it should go
, due_at AS "due_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (next_at) / 1000000, 'unixepoch') || printf('.%03dZ', (next_at) / 1000 % 1000) AS "next_at" -- pending: when it is tried next
, next_at AS "next_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (first_tried_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_tried_at) / 1000 % 1000) AS "first_tried_at" -- when it was tried for the first time
, first_tried_at AS "first_tried_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (ended_at) / 1000000, 'unixepoch') || printf('.%03dZ', (ended_at) / 1000 % 1000) AS "ended_at" -- when it was accepted, failed or dropped
, ended_at AS "ended_at_us"
,  attempts AS "attempts" -- how often it was tried
,  code AS "code" -- the last answer: HTTP status, SMTP code; 0: none
,  detail AS "detail" -- the last answer in words
,  late / 1000000 AS "late_seconds" -- how late its rung was decided
,  fell_over AS "fell_over" -- 1: it took too long or failed, so the next channel was asked as well
,  note AS "note" -- rungs that it stands for as well, as JSON; the text of a message to operators; a list's kind
,  CASE hold WHEN 0 THEN 'no' WHEN 1 THEN 'no' WHEN 2 THEN 'storm' WHEN 3 THEN 'rate-limit' WHEN 4 THEN 'morning' END AS "held" -- why it has waited for others: no, storm, rate-limit, morning
,  nullif(list, 0) AS "list" -- the number of the list that goes in its place, and whose fate it shares; null: it goes by itself
,  CASE WHEN state = 1 THEN (ended_at - due_at) / 1000000 END AS "delay_seconds" -- from when it should go until it was accepted
,  instead_of AS "instead_of" -- who was to get it, and was away
FROM delivery WHERE case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0);
CREATE VIEW v_dead_letter AS SELECT -- one row a record that was set aside
   number AS "number" -- as shown by closedloopctl dead-letters
,  topic AS "topic" -- the record's place: topic,
,  partition AS "partition" -- partition
,  record_offset AS "offset" -- and offset
,  log AS "log" -- the log that it stands in, as in v_offset
,  strftime('%Y-%m-%dT%H:%M:%S', (record_at) / 1000000, 'unixepoch') || printf('.%03dZ', (record_at) / 1000 % 1000) AS "record_at" -- the record's own time
, record_at AS "record_at_us"
,  reason AS "reason" -- why it was set aside
,  key AS "key" -- its key, the original bytes
,  value AS "value" -- its value, the original bytes
,  headers AS "headers" -- its headers: JSON array of name and base64 value
,  bytes AS "bytes" -- of key, value and headers; 0 once they were taken away to make room
,  strftime('%Y-%m-%dT%H:%M:%S', (recorded_at) / 1000000, 'unixepoch') || printf('.%03dZ', (recorded_at) / 1000 % 1000) AS "recorded_at" -- when it was set aside
, recorded_at AS "recorded_at_us"
,  CASE state WHEN 0 THEN 'kept' WHEN 1 THEN 'pending' WHEN 2 THEN 'published' WHEN 3 THEN 'replayed' WHEN 4 THEN 'left' END AS "state" -- kept: only here; pending: to be written to the dead-letter topic; published: it is there; replayed: it could be read after all; left: somebody has decided that it stays as it is
FROM dead_letter;
CREATE VIEW v_offset AS SELECT -- one row a partition: how far it is read
   topic AS "topic" -- topic
,  partition AS "partition" -- partition
,  next_offset AS "next_offset" -- the next record to read: all before it are decided
,  generation AS "generation" -- raised when an operator resets the offset
,  nullif(anchor_offset, -1) AS "anchor_offset" -- the last record that was read; null: none yet
,  strftime('%Y-%m-%dT%H:%M:%S', (anchor_at) / 1000000, 'unixepoch') || printf('.%03dZ', (anchor_at) / 1000 % 1000) AS "anchor_at" -- its time
, anchor_at AS "anchor_at_us"
,  printf('%016x', anchor_hash) AS "anchor_hash" -- its hash: tells at the start whether the topic is still the same
,  log AS "log" -- which log of that name it is: 0, and one more each time that the topic was made anew
FROM kafka_offset;
CREATE VIEW v_anonymous AS SELECT -- unhappy answers without a customer, which are only counted
   (SELECT text FROM name WHERE name.number = anonymous.source) AS "source" -- where they come from, a name of the configuration
,  nullif(territory, '') AS "territory" -- as it stands in territories.csv; null: none of those there
,  answers AS "answers" -- how many were unhappy
,  strftime('%Y-%m-%dT%H:%M:%S', (first_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_at) / 1000 % 1000) AS "first_at" -- when the first of them was counted
, first_at AS "first_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (last_at) / 1000000, 'unixepoch') || printf('.%03dZ', (last_at) / 1000 % 1000) AS "last_at" -- and the last
, last_at AS "last_at_us"
FROM anonymous;
CREATE VIEW v_silence AS SELECT -- one row a silence
   number AS "number" -- as shown by closedloopctl silences
,  CASE state WHEN 0 THEN 'runs' WHEN 1 THEN 'ends-soon' WHEN 2 THEN 'ending' WHEN 3 THEN 'over' END AS "state" -- runs; ends-soon: its author was reminded; ending: its cases are being looked at; over
,  rule AS "rule" -- it is for cases of this rule; null: of any
,  source AS "source" -- likewise
,  territory AS "territory" -- likewise; it may end in *
,  customer AS "customer" -- likewise
,  unit AS "unit" -- likewise, of the owner
,  author AS "author" -- id of who began it
,  reason AS "reason" -- why
,  strftime('%Y-%m-%dT%H:%M:%S', (began_at) / 1000000, 'unixepoch') || printf('.%03dZ', (began_at) / 1000 % 1000) AS "began_at" -- when
, began_at AS "began_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (ends_at) / 1000000, 'unixepoch') || printf('.%03dZ', (ends_at) / 1000 % 1000) AS "ends_at" -- when it ends, or has ended
, ends_at AS "ends_at_us"
,  changed_by AS "changed_by" -- id of who has last extended it, or has ended it early
FROM silence;
CREATE VIEW v_day AS SELECT -- one row a day for each thing that signals watch
   CASE kind WHEN 0 THEN 'source' WHEN 1 THEN 'territory' WHEN 2 THEN 'account' WHEN 3 THEN 'rule' WHEN 4 THEN 'unit' WHEN 5 THEN 'owner' WHEN 6 THEN 'cause' END AS "kind" -- source, territory, account, rule, unit, owner, cause
,  name AS "name" -- which; a territory as territories.csv has it, a key account as the company is called
,  date(day * 86400, 'unixepoch') AS "day" -- in time_zone; of an answer, when it came into Kafka
,  answers AS "answers" -- how many; of a rule those that it matched, of a unit those that could be judged
,  unhappy AS "unhappy" -- how many of them asked for a call; of a unit's cause, the live cases closed with it
,  messages AS "messages" -- of an owner: alerts and reminders for them
,  acts AS "acts" -- of an owner: what they did with their cases
FROM tally;
CREATE VIEW v_followed AS SELECT -- one row for each time that a pilot follows an unhappy customer
   unit AS "unit" -- of whom the routes named for their unhappy answer; empty: none
,  date(day * 86400, 'unixepoch') AS "day" -- of that answer, in time_zone
,  case_number AS "case_number" -- which it opened or joined
,  CASE mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- of that answer, as in v_case
,  (SELECT text FROM name WHERE name.number = followed.source) AS "source" -- where it came from
,  strftime('%Y-%m-%dT%H:%M:%S', (asked_at) / 1000000, 'unixepoch') || printf('.%03dZ', (asked_at) / 1000 % 1000) AS "asked_at" -- when it was given
, asked_at AS "asked_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (promised_at) / 1000000, 'unixepoch') || printf('.%03dZ', (promised_at) / 1000 % 1000) AS "promised_at" -- the end of its window
, promised_at AS "promised_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (ends_at) / 1000000, 'unixepoch') || printf('.%03dZ', (ends_at) / 1000 % 1000) AS "ends_at" -- until when they are followed; null: they were forgotten before that
, ends_at AS "ends_at_us"
,  value AS "value" -- its field reports.value
,  strftime('%Y-%m-%dT%H:%M:%S', (reached_at) / 1000000, 'unixepoch') || printf('.%03dZ', (reached_at) / 1000 % 1000) AS "reached_at" -- the first contact since, in any case of theirs
, reached_at AS "reached_at_us"
,  second_score AS "second_score" -- of their first answer to that source after the window, from 0 to 10
,  strftime('%Y-%m-%dT%H:%M:%S', (second_at) / 1000000, 'unixepoch') || printf('.%03dZ', (second_at) / 1000 % 1000) AS "second_at" -- when that was given
, second_at AS "second_at_us"
,  kept AS "kept" -- 0: a record says that they have left; 1: none does; null: there was no pilot.left
,  minutes AS "minutes" -- of the contacts and attempts since
,  untimed AS "untimed" -- how many of these did not say their minutes
FROM followed;
CREATE VIEW v_gap AS SELECT -- one row for each run of records that were never read
   topic AS "topic" -- topic
,  partition AS "partition" -- partition
,  from_offset AS "from_offset" -- the first record that was never read
,  to_offset AS "to_offset" -- the record behind the last of them
,  CASE why WHEN 0 THEN 'expired' WHEN 1 THEN 'skipped' END AS "why" -- expired: Kafka had deleted them before they were read; skipped: an operator went on behind them
,  strftime('%Y-%m-%dT%H:%M:%S', (found_at) / 1000000, 'unixepoch') || printf('.%03dZ', (found_at) / 1000 % 1000) AS "found_at" -- when it was found, or skipped
, found_at AS "found_at_us"
FROM kafka_gap;
CREATE VIEW v_digest AS SELECT -- one row a digest; what it said is not kept
   number AS "number" -- counts them
,  reader AS "reader" -- the id of whose it is
,  CASE kind WHEN 0 THEN 'week' WHEN 1 THEN 'month' WHEN 2 THEN 'first' END AS "kind" -- week, month, first
,  date(end_day * 86400, 'unixepoch') AS "end_day" -- the day after its last one
,  is_asked_for AS "is_asked_for" -- 1: by `closedloopctl digest send`
,  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "due_at" -- when it was to go
, due_at AS "due_at_us"
,  CASE rating WHEN 0 THEN 'none' WHEN 1 THEN 'useful' WHEN 2 THEN 'not-useful' WHEN 3 THEN 'opened' END AS "rating" -- useful, not-useful; else opened, by a read receipt; or none
FROM digest;
COMMIT;
