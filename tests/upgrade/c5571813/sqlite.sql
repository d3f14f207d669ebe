PRAGMA page_size = 8192;
PRAGMA auto_vacuum = 0;
PRAGMA application_id = 1129084272;
PRAGMA user_version = 26;
BEGIN TRANSACTION;
CREATE TABLE absence ( number INTEGER PRIMARY KEY, person TEXT NOT NULL, from_at INTEGER NOT NULL, until_at INTEGER NOT NULL, delegate TEXT, origin TEXT) STRICT;
CREATE TABLE "address_lost" ( channel TEXT NOT NULL, recipient TEXT NOT NULL, disabled_at INTEGER, reason TEXT, PRIMARY KEY (channel, recipient)) WITHOUT ROWID, STRICT;
CREATE TABLE ageing ( number INTEGER NOT NULL, kind INTEGER NOT NULL, source TEXT NOT NULL, since INTEGER, PRIMARY KEY (number, kind)) WITHOUT ROWID, STRICT;
CREATE TABLE anonymous ( source INTEGER NOT NULL, territory TEXT NOT NULL, answers INTEGER NOT NULL, first_at INTEGER, last_at INTEGER, PRIMARY KEY (source, territory)) WITHOUT ROWID, STRICT;
CREATE TABLE audit ( source TEXT PRIMARY KEY, configured_at INTEGER NOT NULL, audited_at INTEGER, resume_at INTEGER NOT NULL, dismissed_at INTEGER, warnings INTEGER NOT NULL, dismissed INTEGER NOT NULL, warning TEXT, error TEXT) WITHOUT ROWID, STRICT;
INSERT INTO "audit" VALUES('survey',1798505534716688,NULL,1798505534716688,NULL,0,0,NULL,NULL);
CREATE TABLE audit_finding ( source TEXT NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, item INTEGER NOT NULL, record_at INTEGER NOT NULL, reason INTEGER NOT NULL, state INTEGER NOT NULL, PRIMARY KEY (source, partition, record_offset, item, record_at)) WITHOUT ROWID, STRICT;
CREATE TABLE case_event ( case_number INTEGER NOT NULL, sequence INTEGER NOT NULL, kind INTEGER NOT NULL, at INTEGER NOT NULL, act_key TEXT, detail TEXT NOT NULL, PRIMARY KEY (case_number, sequence)) WITHOUT ROWID, STRICT;
INSERT INTO "case_event" VALUES(1,1,0,1798505535112573,NULL,'{"engine":2,"at":1798505535112573,"by":"survey","owner":"ana","submitted":1798505534845000,"window_ends":1798591934845000,"id":"01a2bf48957d8972ae56d3dedab20181","response":"r-1","source":"survey","customer":"c-1","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798505534845000],[1,0,0,1,"ana",1798505654845000],[2,0,1,4,"joe",1798591934845000]]}');
INSERT INTO "case_event" VALUES(1,2,3,1798505535172804,'crm-1','{"engine":2,"at":1798505535172804,"by":"ana","door":"closedloopctl","caller":"root","key":"crm-1","note":"Met her at the hotel","channel":"visit","result":"spoke","is_told":1,"worked":0,"follow_ups":[[2,1,"ana",null,1798505535172804,1798678335172804,0]]}');
INSERT INTO "case_event" VALUES(2,1,0,1798505535112573,NULL,'{"engine":2,"at":1798505535112573,"by":"survey","owner":"ana","submitted":1798505534858000,"window_ends":1798591934858000,"id":"01a2bf48958a87229e9932574b7cdf8f","response":"r-2","source":"survey","customer":"c-2","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798505534858000],[1,0,0,1,"ana",1798505654858000],[2,0,1,4,"joe",1798591934858000]]}');
INSERT INTO "case_event" VALUES(2,2,3,1798505535202589,NULL,'{"engine":2,"at":1798505535202589,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","is_told":1,"worked":0,"follow_ups":[[2,1,"ana",null,1798505535202589,1798678335202589,0]]}');
INSERT INTO "case_event" VALUES(2,3,6,1798505535235840,NULL,'{"engine":2,"at":1798505535235840,"by":"ana","door":"closedloopctl","caller":"root","cause":"billing","attempts_needed":3,"outcome":"recovered"}');
INSERT INTO "case_event" VALUES(3,1,0,1798505535112573,NULL,'{"engine":2,"at":1798505535112573,"by":"survey","owner":"ana","submitted":1798505534878000,"window_ends":1798591934878000,"id":"01a2bf48959e8a128bfe2922e4e7d551","response":"r-3","source":"survey","customer":"c-3","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798505534878000],[1,0,0,1,"ana",1798505654878000],[2,0,1,4,"joe",1798591934878000]]}');
INSERT INTO "case_event" VALUES(3,2,2,1798505535272167,NULL,'{"engine":2,"at":1798505535272167,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"voicemail","paused_until":1798591935272167,"apart_until":1798591935272167,"is_told":1,"steps":[[1,0,0,1,"ana",1798591935272167],[2,0,1,4,"joe",1798591935272167]]}');
INSERT INTO "case_event" VALUES(4,1,0,1798505535112573,NULL,'{"engine":2,"at":1798505535112573,"by":"survey","owner":"ana","submitted":1798505534884000,"window_ends":1798591934884000,"id":"01a2bf4895a481039da0d608cdc5d38e","response":"r-4","source":"survey","customer":"c-4","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798505534884000],[1,0,0,1,"ana",1798505654884000],[2,0,1,4,"joe",1798591934884000]]}');
INSERT INTO "case_event" VALUES(4,2,5,1798505535308455,NULL,'{"engine":2,"at":1798505535308455,"by":"joe","door":"closedloopctl","caller":"root","owner":"ben","is_told":1,"steps":[[0,0,0,0,"ben",1798505535308455],[1,0,0,1,"ben",1798505654884000],[2,0,1,4,"joe",1798591934884000]],"tells":[[0,0,0,8,"ana",1798505535308455]]}');
INSERT INTO "case_event" VALUES(5,1,0,1798505535112573,NULL,'{"engine":2,"at":1798505535112573,"by":"survey","owner":"ana","submitted":1798505534890000,"window_ends":1798591934890000,"id":"01a2bf4895aa861a961d71977d0aecd7","response":"r-5","source":"survey","customer":"c-5","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798505534890000],[1,0,0,1,"ana",1798505654890000],[2,0,1,4,"joe",1798591934890000]]}');
INSERT INTO "case_event" VALUES(6,1,0,1798505535112573,NULL,'{"engine":2,"at":1798505535112573,"by":"survey","owner":"ana","submitted":1798505534904000,"window_ends":1798591934904000,"id":"01a2bf4895b884239a7356fcba6aaefb","response":"r-6","source":"survey","customer":"c-6","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1798505534904000],[1,0,0,1,"ana",1798505654904000],[2,0,1,4,"joe",1798591934904000]]}');
CREATE TABLE cases ( number INTEGER PRIMARY KEY, id BLOB NOT NULL, source INTEGER NOT NULL, customer TEXT, territory TEXT, rule TEXT, policy INTEGER, opened_at INTEGER, state INTEGER NOT NULL, mode INTEGER NOT NULL, severity INTEGER NOT NULL, epoch INTEGER NOT NULL, sequence INTEGER NOT NULL, owner TEXT, owner_is_group INTEGER NOT NULL, submitted_at INTEGER, window_ends_at INTEGER, told_at INTEGER, paused_until INTEGER, attempts INTEGER NOT NULL, last_attempt_at INTEGER, last_attempt_result TEXT, last_attempt_channel TEXT, level INTEGER NOT NULL, responses INTEGER NOT NULL, first_contact_at INTEGER, contacted_at INTEGER, closed_at INTEGER, outcome TEXT, cause TEXT, is_held INTEGER NOT NULL, due_at INTEGER, steps TEXT, attempts_apart INTEGER NOT NULL DEFAULT 0, apart_until INTEGER, news_at INTEGER, follow_ups TEXT, ladder_at INTEGER, silence INTEGER NOT NULL DEFAULT 0, silenced_until INTEGER, is_drill INTEGER NOT NULL DEFAULT 0, account INTEGER NOT NULL DEFAULT 0, cover INTEGER NOT NULL DEFAULT 0, cover_of TEXT, forgotten_at INTEGER, unit TEXT, first_mode INTEGER NOT NULL DEFAULT 0, is_woken INTEGER NOT NULL DEFAULT 0, asked_at INTEGER, promised_at INTEGER, rep TEXT, rep_unit TEXT, department TEXT, value REAL, score REAL, amount REAL, our_delay INTEGER NOT NULL DEFAULT 0, is_told INTEGER NOT NULL DEFAULT 0, worked REAL, second_score REAL, second_at INTEGER, sampled_at INTEGER, confirmation INTEGER, recheck_at INTEGER NOT NULL DEFAULT 0, is_corrected INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "cases" VALUES(1,X'01A2BF48957D8972AE56D3DEDAB20181',1,'c-1','UKI','detractor',1,1798505535112573,2,0,1,1,2,'ana',0,1798505534845000,1798591934845000,NULL,NULL,0,NULL,NULL,NULL,0,1,1798505535172804,1798505535172804,NULL,NULL,NULL,0,1798678335172804,NULL,0,NULL,NULL,'[[2,1,"ana",null,1798505535172804,1798678335172804,0]]',NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798505534845000,1798591934845000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,0.0,NULL,NULL,NULL,NULL,0,0);
INSERT INTO "cases" VALUES(2,X'01A2BF48958A87229E9932574B7CDF8F',1,'c-2','UKI','detractor',1,1798505535112573,3,0,1,1,3,'ana',0,1798505534858000,1798591934858000,NULL,NULL,0,NULL,NULL,NULL,0,1,1798505535202589,1798505535202589,1798505535235840,'recovered','billing',0,NULL,NULL,0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798505534858000,1798591934858000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,0.0,NULL,NULL,NULL,NULL,0,0);
INSERT INTO "cases" VALUES(3,X'01A2BF48959E8A128BFE2922E4E7D551',1,'c-3','UKI','detractor',1,1798505535112573,1,0,1,1,2,'ana',0,1798505534878000,1798591934878000,NULL,1798591935272167,1,1798505535272167,'voicemail','phone',0,1,NULL,NULL,NULL,NULL,NULL,0,1798591935272167,'[[1,0,0,1,"ana",1798591935272167],[2,0,1,4,"joe",1798591935272167]]',1,1798591935272167,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798505534878000,1798591934878000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,0);
INSERT INTO "cases" VALUES(4,X'01A2BF4895A481039DA0D608CDC5D38E',1,'c-4','UKI','detractor',1,1798505535112573,1,0,1,2,2,'ben',0,1798505534884000,1798591934884000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1798505654884000,'[[1,0,0,1,"ben",1798505654884000],[2,0,1,4,"joe",1798591934884000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798505534884000,1798591934884000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,0);
INSERT INTO "cases" VALUES(5,X'01A2BF4895AA861A961D71977D0AECD7',1,'c-5','UKI','detractor',1,1798505535112573,1,0,1,1,1,'ana',0,1798505534890000,1798591934890000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1798505654890000,'[[1,0,0,1,"ana",1798505654890000],[2,0,1,4,"joe",1798591934890000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798505534890000,1798591934890000,NULL,NULL,NULL,NULL,2.0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,0,0);
INSERT INTO "cases" VALUES(6,X'01A2BF4895B884239A7356FCBA6AAEFB',1,'c-6','UKI','detractor',1,1798505535112573,1,0,1,1,1,'ana',0,1798505534904000,1798591934904000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1798505654904000,'[[1,0,0,1,"ana",1798505654904000],[2,0,1,4,"joe",1798591934904000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1798505534904000,1798591934904000,NULL,NULL,NULL,NULL,2.0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,0,0);
CREATE TABLE channel_state ( name TEXT PRIMARY KEY, failing_since INTEGER, told_at INTEGER, again_at INTEGER, detail TEXT) WITHOUT ROWID, STRICT;
CREATE TABLE dead_letter ( number INTEGER PRIMARY KEY, topic TEXT NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, record_at INTEGER, reason TEXT NOT NULL, key BLOB, value BLOB, headers TEXT, recorded_at INTEGER, state INTEGER NOT NULL, bytes INTEGER NOT NULL, log INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "dead_letter" VALUES(1,'responses',0,0,1798505534936000,'not JSON',NULL,X'6E6F74204A534F4E','[]',1798505535112573,0,10,0);
CREATE TABLE delivery ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, epoch INTEGER NOT NULL, rung INTEGER NOT NULL, occurrence INTEGER NOT NULL, sequence INTEGER NOT NULL, recipient TEXT NOT NULL, channel TEXT NOT NULL, why INTEGER NOT NULL, message INTEGER NOT NULL, state INTEGER NOT NULL, due_at INTEGER, next_at INTEGER, first_tried_at INTEGER, ended_at INTEGER, attempts INTEGER NOT NULL, code INTEGER NOT NULL, detail TEXT, late INTEGER NOT NULL, fell_over INTEGER NOT NULL, note TEXT, language TEXT, receipt TEXT, changes TEXT, instead_of TEXT, hold INTEGER NOT NULL DEFAULT 0, list INTEGER NOT NULL DEFAULT 0, rank INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "delivery" VALUES(1,1,1,0,0,1,'ana','hook',0,0,1,1798505534845000,NULL,1798505535115813,1798505535115813,1,200,'HTTP 200',267573,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(2,2,1,0,0,1,'ana','hook',0,0,1,1798505534858000,NULL,1798505535148246,1798505535148246,1,200,'HTTP 200',254573,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(3,3,1,0,0,1,'ana','hook',0,0,1,1798505534878000,NULL,1798505535148246,1798505535148246,1,200,'HTTP 200',234573,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(4,4,1,0,0,1,'ana','hook',0,0,1,1798505534884000,NULL,1798505535148246,1798505535148246,1,200,'HTTP 200',228573,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(5,5,1,0,0,1,'ana','hook',0,0,1,1798505534890000,NULL,1798505535148246,1798505535148246,1,200,'HTTP 200',222573,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(6,6,1,0,0,1,'ana','hook',0,0,1,1798505534904000,NULL,1798505535148246,1798505535148246,1,200,'HTTP 200',208573,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(7,4,2,-2,0,2,'ana','hook',0,8,1,1798505535308455,NULL,1798505535337845,1798505535337845,1,200,'HTTP 200',0,0,'Ben Okoye',NULL,NULL,NULL,NULL,0,0,0);
INSERT INTO "delivery" VALUES(8,4,2,0,0,2,'ben','chat',0,0,1,1798505535308455,NULL,1798505535337845,1798505535337845,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0);
CREATE TABLE digest ( number INTEGER PRIMARY KEY, reader TEXT NOT NULL, kind INTEGER NOT NULL, end_day INTEGER NOT NULL, is_asked_for INTEGER NOT NULL, due_at INTEGER NOT NULL, rating INTEGER NOT NULL) STRICT;
CREATE TABLE discarded (mark TEXT PRIMARY KEY, record_at INTEGER NOT NULL) WITHOUT ROWID, STRICT;
CREATE TABLE discontinuity ( number INTEGER PRIMARY KEY, kind INTEGER NOT NULL, at INTEGER NOT NULL, since INTEGER, topic TEXT) STRICT;
CREATE TABLE drill ( number INTEGER PRIMARY KEY, began_at INTEGER NOT NULL, read_at INTEGER, told_at INTEGER, ends_at INTEGER NOT NULL, case_number INTEGER NOT NULL, fault TEXT, is_over INTEGER NOT NULL) STRICT;
CREATE TABLE figure ( one INTEGER PRIMARY KEY CHECK (one = 1), cases_open INTEGER NOT NULL, cases_contacted INTEGER NOT NULL, cases_closed INTEGER NOT NULL, deliveries_pending INTEGER NOT NULL, deliveries_failed INTEGER NOT NULL, dead_letters INTEGER NOT NULL, dead_letter_bytes INTEGER NOT NULL, overdue INTEGER NOT NULL, overdue_at INTEGER) STRICT;
INSERT INTO "figure" VALUES(1,4,1,1,0,0,1,10,0,1798505534818394);
CREATE TABLE followed ( unit TEXT NOT NULL, day INTEGER NOT NULL, case_number INTEGER NOT NULL, mode INTEGER NOT NULL, source INTEGER NOT NULL, asked_at INTEGER NOT NULL, promised_at INTEGER NOT NULL, ends_at INTEGER, value REAL, reached_at INTEGER, second_score REAL, second_at INTEGER, kept REAL, minutes INTEGER NOT NULL, untimed INTEGER NOT NULL, PRIMARY KEY (unit, day, case_number)) WITHOUT ROWID, STRICT;
CREATE TABLE forgetting ( one INTEGER PRIMARY KEY CHECK (one = 1), last_case INTEGER NOT NULL, last_letter INTEGER NOT NULL, round_at INTEGER, asked_at INTEGER) STRICT;
INSERT INTO "forgetting" VALUES(1,0,0,NULL,NULL);
CREATE TABLE forgotten (mark TEXT PRIMARY KEY, at INTEGER NOT NULL) WITHOUT ROWID, STRICT;
CREATE TABLE funnel ( hour INTEGER NOT NULL, stage TEXT NOT NULL, count INTEGER NOT NULL, PRIMARY KEY (hour, stage)) WITHOUT ROWID, STRICT;
INSERT INTO "funnel" VALUES(499584,'delivered',8);
INSERT INTO "funnel" VALUES(499584,'flagged',6);
INSERT INTO "funnel" VALUES(499584,'opened',6);
INSERT INTO "funnel" VALUES(499584,'unreadable',1);
CREATE TABLE gate ( recipient TEXT NOT NULL, channel TEXT NOT NULL, kind INTEGER NOT NULL, passed_at INTEGER, list INTEGER NOT NULL, PRIMARY KEY (recipient, channel, kind)) WITHOUT ROWID, STRICT;
CREATE TABLE improvement ( number INTEGER PRIMARY KEY, version INTEGER NOT NULL, state INTEGER NOT NULL, title TEXT NOT NULL, owner TEXT NOT NULL, department TEXT, notes TEXT, cause TEXT, topic TEXT, unit TEXT, due_day INTEGER NOT NULL, done_day INTEGER NOT NULL, created_by TEXT, created_at INTEGER NOT NULL, closed_at INTEGER, remind_at INTEGER) STRICT;
CREATE TABLE instance ( id INTEGER PRIMARY KEY, seat INTEGER NOT NULL, name TEXT NOT NULL, version TEXT NOT NULL, config TEXT, state TEXT, started_at INTEGER NOT NULL, seen_at INTEGER NOT NULL, expires_at INTEGER NOT NULL, heard INTEGER NOT NULL) STRICT;
CREATE TABLE kafka_attempt ( topic TEXT NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, deaths INTEGER NOT NULL, PRIMARY KEY (topic, partition, record_offset)) WITHOUT ROWID, STRICT;
CREATE TABLE kafka_event ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, sequence INTEGER NOT NULL, type TEXT NOT NULL) STRICT;
CREATE TABLE kafka_gap ( number INTEGER PRIMARY KEY, topic TEXT NOT NULL, partition INTEGER NOT NULL, from_offset INTEGER NOT NULL, to_offset INTEGER NOT NULL, why INTEGER NOT NULL, found_at INTEGER) STRICT;
CREATE TABLE kafka_offset ( topic TEXT NOT NULL, partition INTEGER NOT NULL, next_offset INTEGER NOT NULL, generation INTEGER NOT NULL, anchor_offset INTEGER NOT NULL, anchor_at INTEGER, anchor_hash INTEGER NOT NULL, log INTEGER NOT NULL DEFAULT 0, run_from INTEGER NOT NULL DEFAULT 0, counted_from INTEGER NOT NULL DEFAULT 0, counted_until INTEGER NOT NULL DEFAULT 0, PRIMARY KEY (topic, partition)) WITHOUT ROWID, STRICT;
INSERT INTO "kafka_offset" VALUES('responses',0,7,0,0,1798505534936000,-5906647260345918321,0,0,0,0);
CREATE TABLE lease ( name TEXT PRIMARY KEY, instance INTEGER NOT NULL) WITHOUT ROWID, STRICT;
CREATE TABLE meta (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID, STRICT;
INSERT INTO "meta" VALUES('calendars','8627498199627768581 7014683829651283273 1998740242407630071 4899239400404246153 ');
INSERT INTO "meta" VALUES('clock','1798505534813355 461457171 4166220705');
INSERT INTO "meta" VALUES('configured_at responses','1798505534716688');
INSERT INTO "meta" VALUES('installation','ed13f3eaef37c733');
INSERT INTO "meta" VALUES('kafka_cluster','cv58JILaS4yybiGZjRuGMA');
INSERT INTO "meta" VALUES('reply_key','19d444a767332469bbf3b279c56a54695ef411839ce61195');
INSERT INTO "meta" VALUES('source_topic survey','responses');
CREATE TABLE name ( number INTEGER PRIMARY KEY, text TEXT NOT NULL UNIQUE) STRICT;
INSERT INTO "name" VALUES(1,'survey');
INSERT INTO "name" VALUES(2,'responses');
CREATE TABLE news ( sequence INTEGER PRIMARY KEY, instance INTEGER NOT NULL, items TEXT NOT NULL) STRICT;
CREATE TABLE passed ( recipient TEXT NOT NULL, at INTEGER NOT NULL, occurrence INTEGER NOT NULL, PRIMARY KEY (recipient, at, occurrence)) WITHOUT ROWID, STRICT;
CREATE TABLE policy ( number INTEGER PRIMARY KEY, name TEXT NOT NULL, version INTEGER NOT NULL, kept_at INTEGER, text TEXT NOT NULL) STRICT;
INSERT INTO "policy" VALUES(1,'one-day',1,1798505534799651,'policy = {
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
CREATE TABLE response ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, source INTEGER NOT NULL, response_id TEXT NOT NULL, topic INTEGER NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, record_at INTEGER, submitted_at INTEGER, recorded_at INTEGER, submitted_note INTEGER NOT NULL, fields TEXT, trail TEXT, traceparent TEXT, log INTEGER NOT NULL DEFAULT 0, settles_at INTEGER, changed_at INTEGER, changes INTEGER NOT NULL DEFAULT 0, is_withdrawn INTEGER NOT NULL DEFAULT 0, item INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "response" VALUES(1,1,1,'r-1',2,0,1,1798505534936000,1798505534845000,1798505535112573,0,'{"id":"r-1","submitted":"2026-12-29T00:52:14.845Z","customer":"c-1","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(2,2,1,'r-2',2,0,2,1798505534936000,1798505534858000,1798505535112573,0,'{"id":"r-2","submitted":"2026-12-29T00:52:14.858Z","customer":"c-2","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(3,3,1,'r-3',2,0,3,1798505534936000,1798505534878000,1798505535112573,0,'{"id":"r-3","submitted":"2026-12-29T00:52:14.878Z","customer":"c-3","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(4,4,1,'r-4',2,0,4,1798505534936000,1798505534884000,1798505535112573,0,'{"id":"r-4","submitted":"2026-12-29T00:52:14.884Z","customer":"c-4","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(5,5,1,'r-5',2,0,5,1798505534936000,1798505534890000,1798505535112573,0,'{"id":"r-5","submitted":"2026-12-29T00:52:14.890Z","customer":"c-5","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(6,6,1,'r-6',2,0,6,1798505534936000,1798505534904000,1798505535112573,0,'{"id":"r-6","submitted":"2026-12-29T00:52:14.904Z","customer":"c-6","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
CREATE TABLE rule_history (number INTEGER PRIMARY KEY, since INTEGER NOT NULL, settings TEXT NOT NULL) STRICT;
INSERT INTO "rule_history" VALUES(1,1798505534813355,'{"rules":[{"when":"nps <= 6","calls":true,"overrides":false,"models":0}],"sources":{"survey":{"topic":"responses","mapping":-4373887595421464561,"counts_anonymous":true}}}');
CREATE TABLE score ( day INTEGER NOT NULL, source TEXT NOT NULL, unit TEXT NOT NULL, owner TEXT NOT NULL, territory TEXT NOT NULL, department TEXT NOT NULL, responses INTEGER NOT NULL, nps_0 INTEGER NOT NULL, nps_1 INTEGER NOT NULL, nps_2 INTEGER NOT NULL, nps_3 INTEGER NOT NULL, nps_4 INTEGER NOT NULL, nps_5 INTEGER NOT NULL, nps_6 INTEGER NOT NULL, nps_7 INTEGER NOT NULL, nps_8 INTEGER NOT NULL, nps_9 INTEGER NOT NULL, nps_10 INTEGER NOT NULL, nps_sum REAL NOT NULL, nps_squares REAL NOT NULL, csat_0 INTEGER NOT NULL, csat_1 INTEGER NOT NULL, csat_2 INTEGER NOT NULL, csat_3 INTEGER NOT NULL, csat_4 INTEGER NOT NULL, csat_5 INTEGER NOT NULL, csat_6 INTEGER NOT NULL, csat_7 INTEGER NOT NULL, csat_8 INTEGER NOT NULL, csat_9 INTEGER NOT NULL, csat_10 INTEGER NOT NULL, csat_sum REAL NOT NULL, csat_squares REAL NOT NULL, ces_0 INTEGER NOT NULL, ces_1 INTEGER NOT NULL, ces_2 INTEGER NOT NULL, ces_3 INTEGER NOT NULL, ces_4 INTEGER NOT NULL, ces_5 INTEGER NOT NULL, ces_6 INTEGER NOT NULL, ces_7 INTEGER NOT NULL, ces_8 INTEGER NOT NULL, ces_9 INTEGER NOT NULL, ces_10 INTEGER NOT NULL, ces_sum REAL NOT NULL, ces_squares REAL NOT NULL, PRIMARY KEY (day, source, unit, owner, territory, department)) WITHOUT ROWID, STRICT;
INSERT INTO "score" VALUES(20816,'survey','','ana','UKI','',6,0,0,6,0,0,0,0,0,0,0,0,1.2,2.40000000000000046629e-01,0,0,0,0,0,0,0,0,0,0,0,0.0,0.0,0,0,0,0,0,0,0,0,0,0,0,0.0,0.0);
CREATE TABLE score_version ( mark TEXT PRIMARY KEY, day INTEGER NOT NULL, source TEXT NOT NULL, unit TEXT NOT NULL, owner TEXT NOT NULL, territory TEXT NOT NULL, department TEXT NOT NULL, nps REAL, csat REAL, ces REAL, given_at INTEGER, record_at INTEGER, edited_at INTEGER, editable_until INTEGER NOT NULL, is_complete INTEGER NOT NULL) WITHOUT ROWID, STRICT;
CREATE TABLE shift ( unit TEXT NOT NULL, case_number INTEGER NOT NULL, cause TEXT, first_day INTEGER NOT NULL, last_day INTEGER NOT NULL, PRIMARY KEY (unit, case_number)) WITHOUT ROWID, STRICT;
CREATE TABLE signal ( kind INTEGER NOT NULL, name TEXT NOT NULL, day INTEGER NOT NULL, words TEXT NOT NULL, is_told INTEGER NOT NULL DEFAULT 0, PRIMARY KEY (kind, name)) WITHOUT ROWID, STRICT;
CREATE TABLE silence ( number INTEGER PRIMARY KEY, state INTEGER NOT NULL, rule TEXT, source TEXT, territory TEXT, customer TEXT, unit TEXT, severity INTEGER NOT NULL, author TEXT NOT NULL, reason TEXT, began_at INTEGER NOT NULL, remind_at INTEGER NOT NULL, ends_at INTEGER NOT NULL, changed_by TEXT) STRICT;
CREATE TABLE sweep ( list INTEGER NOT NULL, state INTEGER NOT NULL, after_entry INTEGER NOT NULL, PRIMARY KEY (list, state)) WITHOUT ROWID, STRICT;
CREATE TABLE tally ( kind INTEGER NOT NULL, name TEXT NOT NULL, day INTEGER NOT NULL, answers INTEGER NOT NULL, unhappy INTEGER NOT NULL, messages INTEGER NOT NULL, acts INTEGER NOT NULL, PRIMARY KEY (kind, name, day)) WITHOUT ROWID, STRICT;
CREATE UNIQUE INDEX response_id ON response (response_id, source);
CREATE INDEX response_case ON response (case_number);
CREATE UNIQUE INDEX case_id ON cases (id);
CREATE INDEX case_due ON cases (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX case_not_closed ON cases (state, mode, window_ends_at) WHERE state < 3;
CREATE UNIQUE INDEX delivery_key ON delivery (case_number, epoch, rung, occurrence, recipient, channel);
CREATE UNIQUE INDEX policy_version ON policy (name, version);
CREATE INDEX dead_letter_state ON dead_letter (state);
CREATE UNIQUE INDEX dead_letter_place ON dead_letter (topic, partition, record_offset, log);
CREATE INDEX dead_letter_bytes ON dead_letter (state) WHERE bytes > 0;
CREATE INDEX dead_letter_poison ON dead_letter (recorded_at) WHERE reason = 'poison' AND state < 3;
CREATE INDEX case_event_act ON case_event (act_key) WHERE act_key IS NOT NULL;
CREATE INDEX delivery_due ON delivery (state, channel, next_at) WHERE state = 0 OR state = 2;
CREATE INDEX promoter_age ON promoter (submitted_at);
CREATE INDEX response_settles ON response (settles_at) WHERE settles_at IS NOT NULL;
CREATE INDEX silence_in_force ON silence (number) WHERE state < 3;
CREATE INDEX case_silence ON cases (silence) WHERE silence > 0;
CREATE INDEX drill_case ON drill (case_number);
CREATE INDEX case_account ON cases (account) WHERE account <> 0;
CREATE INDEX ageing_oldest ON ageing (kind, source, since);
CREATE INDEX delivery_entry ON delivery (list, state) WHERE list > 0;
CREATE INDEX delivery_rank ON delivery (list, rank) WHERE list > 0;
CREATE INDEX case_woken ON cases (asked_at) WHERE is_woken = 1;
CREATE UNIQUE INDEX digest_key ON digest (reader, kind, end_day) WHERE is_asked_for = 0;
CREATE INDEX digest_reader ON digest (reader, number);
CREATE INDEX followed_case ON followed (case_number);
CREATE INDEX case_recheck ON cases (recheck_at) WHERE is_held = 1;
CREATE UNIQUE INDEX response_place ON response (record_offset, partition, topic, log, item);
CREATE INDEX case_customer ON cases ((CASE WHEN customer LIKE '%_@_%' THEN lower(customer) ELSE customer END), source) WHERE customer IS NOT NULL;
CREATE UNIQUE INDEX promoter_customer ON promoter ((CASE WHEN customer LIKE '%_@_%' THEN lower(customer) ELSE customer END), length((CASE WHEN customer LIKE '%_@_%' THEN lower(customer) ELSE customer END)));
CREATE INDEX score_version_expiry ON score_version (editable_until);
CREATE INDEX audit_finding_open ON audit_finding (source, record_at, reason) WHERE state < 2;
CREATE INDEX improvement_reminder ON improvement (remind_at) WHERE remind_at > 0;
CREATE INDEX case_corrected ON cases (number) WHERE is_corrected = 1;
CREATE INDEX case_follow_up ON cases (number) WHERE due_at IS NOT NULL AND follow_ups IS NOT NULL;
CREATE INDEX case_list ON cases (state, mode, owner, window_ends_at, number, is_drill, severity, asked_at, department, unit, rep_unit, territory, cause) WHERE severity >= 0;
CREATE VIEW v_case AS SELECT -- one row per case: the follow-up of one dissatisfied customer
   number AS "number" -- case number
,  substr(lower(hex(id)), 1, 8) || '-' || substr(lower(hex(id)), 9, 4) || '-' || substr(lower(hex(id)), 13, 4) || '-' || substr(lower(hex(id)), 17, 4) || '-' || substr(lower(hex(id)), 21, 12) AS "id" -- UUID; unchanged by a restore
,  CASE state WHEN 0 THEN 'new' WHEN 1 THEN 'open' WHEN 2 THEN 'contacted' WHEN 3 THEN 'closed' END AS "state" -- open, contacted or closed
,  CASE mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- live, shadow or control, as set by the route; too-old: older than max_age; unit: opened by a control chart
,  CASE severity WHEN 0 THEN 'low' WHEN 1 THEN 'normal' WHEN 2 THEN 'high' WHEN 3 THEN 'critical' END AS "severity" -- low, normal, high, critical: the highest of its responses
,  (SELECT text FROM name WHERE name.number = cases.source) AS "source" -- source name
,  customer AS "customer" -- id of the customer; null: anonymous, or erased
,  territory AS "territory" -- territory of the first response
,  unit AS "unit" -- the affected unit, if mode is unit
,  rule AS "rule" -- the rule that flagged the first response
,  (SELECT name FROM policy WHERE policy.number = cases.policy) AS "policy" -- the policy that the case follows: the strictest of its responses
,  (SELECT version FROM policy WHERE policy.number = cases.policy) AS "policy_version" -- its version when the case came under it
,  owner AS "owner" -- id of the person or group it belongs to
,  owner_is_group AS "owner_is_group" -- 1: a group, until one of its members claims the case
,  strftime('%Y-%m-%dT%H:%M:%S', (submitted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (submitted_at) / 1000 % 1000) AS "submitted_at" -- when the customer answered; of a case that opened again: the latest time
, submitted_at AS "submitted_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (opened_at) / 1000000, 'unixepoch') || printf('.%03dZ', (opened_at) / 1000 % 1000) AS "opened_at" -- when the case was first opened
, opened_at AS "opened_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (window_ends_at) / 1000000, 'unixepoch') || printf('.%03dZ', (window_ends_at) / 1000 % 1000) AS "window_ends_at" -- response deadline
, window_ends_at AS "window_ends_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1))) / 1000000, 'unixepoch') || printf('.%03dZ', (coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1))) / 1000 % 1000) AS "told_at" -- when the owner's alert was accepted by their channel
, coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1)) AS "told_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (contacted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (contacted_at) / 1000 % 1000) AS "contacted_at" -- when the customer was reached, since the case was last opened
, contacted_at AS "contacted_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (closed_at) / 1000000, 'unixepoch') || printf('.%03dZ', (closed_at) / 1000 % 1000) AS "closed_at" -- when it was closed
, closed_at AS "closed_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (first_contact_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_contact_at) / 1000 % 1000) AS "first_contact_at" -- first contact
, first_contact_at AS "first_contact_at_us"
,  (contacted_at - submitted_at) / 1000000 AS "seconds_to_contact" -- from the response to the contact, nights and weekends included
,  contacted_at <= window_ends_at AS "is_in_time" -- 1: reached by the deadline; null: not reached yet
,  attempts AS "attempts" -- attempts that did not reach the customer, since the case was last opened
,  strftime('%Y-%m-%dT%H:%M:%S', (last_attempt_at) / 1000000, 'unixepoch') || printf('.%03dZ', (last_attempt_at) / 1000 % 1000) AS "last_attempt_at" -- the last of them
, last_attempt_at AS "last_attempt_at_us"
,  last_attempt_channel AS "last_attempt_channel" -- how: phone, visit, email, chat
,  last_attempt_result AS "last_attempt_result" -- its result: no-answer, voicemail, bounced, ...
,  attempts_apart AS "attempts_apart" -- attempts that count towards unreachable: those separated by the policy's pause
,  strftime('%Y-%m-%dT%H:%M:%S', (apart_until) / 1000000, 'unixepoch') || printf('.%03dZ', (apart_until) / 1000 % 1000) AS "apart_until" -- from when another attempt counts
, apart_until AS "apart_until_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (paused_until) / 1000000, 'unixepoch') || printf('.%03dZ', (paused_until) / 1000 % 1000) AS "paused_until" -- until when an attempt defers escalation
, paused_until AS "paused_until_us"
,  level AS "level" -- escalation steps that notified somebody other than the owner, since the case was last opened
,  responses AS "responses" -- how many flagged responses it holds
,  epoch AS "epoch" -- how often escalation was started: 1, more after it was opened or handed over again
,  sequence AS "events" -- number of its last event
,  outcome AS "outcome" -- as given to closedloopctl close; or withdrawn: the customer has changed the response; reached-before: in another case, within the contact cooldown; forgotten: it was not closed when its customer was erased
,  cause AS "cause" -- root cause, as it was given at the close
,  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "next_step_at" -- when the next escalation step is due; null: none is scheduled
, due_at AS "next_step_at_us"
,  is_held AS "is_held" -- 1: a step is due and waits for the delivery result of the owner's alert
,  nullif(silence, 0) AS "silence" -- the silence that defers escalation now
,  strftime('%Y-%m-%dT%H:%M:%S', (silenced_until) / 1000000, 'unixepoch') || printf('.%03dZ', (silenced_until) / 1000 % 1000) AS "silenced_until" -- until when a silence defers or deferred escalation
, silenced_until AS "silenced_until_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (forgotten_at) / 1000000, 'unixepoch') || printf('.%03dZ', (forgotten_at) / 1000 % 1000) AS "forgotten_at" -- when the customer's personal data was erased
, forgotten_at AS "forgotten_at_us"
,  cover_of AS "taken_over_from" -- previous owner, who was absent, had left, was over budget or was a delegate
FROM cases WHERE is_drill = 0;
CREATE VIEW v_fact AS SELECT -- one row per case, as reports count it
   number AS "number" -- case number
,  CASE first_mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- as in v_case, at asked_at
,  strftime('%Y-%m-%dT%H:%M:%S', (asked_at) / 1000000, 'unixepoch') || printf('.%03dZ', (asked_at) / 1000 % 1000) AS "asked_at" -- the first response; of a case that became live before any contact, when it did
, asked_at AS "asked_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (promised_at) / 1000000, 'unixepoch') || printf('.%03dZ', (promised_at) / 1000 % 1000) AS "promised_at" -- its deadline, or an earlier one set by a more severe response
, promised_at AS "promised_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (first_contact_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_contact_at) / 1000 % 1000) AS "reached_at" -- the first contact
, first_contact_at AS "reached_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (closed_at) / 1000000, 'unixepoch') || printf('.%03dZ', (closed_at) / 1000 % 1000) AS "closed_at" -- null: it is not closed
, closed_at AS "closed_at_us"
,  coalesce(rep, owner) AS "rep" -- who had it at the first contact or at the deadline, whichever came first
,  rep_unit AS "unit" -- the rep's unit at assignment
,  department AS "department" -- the field of that response
,  territory AS "territory" -- as in v_case
,  rule AS "rule" -- as in v_case
,  (SELECT text FROM name WHERE name.number = source) AS "source" -- as in v_case
,  outcome AS "outcome" -- as in v_case
,  cause AS "cause" -- as in v_case
,  coalesce(amount, value) AS "worth" -- the amount of the close, else the field reports.value
,  our_delay / 1000000 AS "our_delay_seconds" -- the owner's working time from asked_at until they were notified, as known at the case's last event
,  worked AS "worked_seconds" -- the owner's working time from asked_at to reached_at
,  score AS "score" -- of that response, on a scale of 0 to 10
,  second_score AS "second_score" -- score from 0 to 10 of the customer's next response after the contact; without one, after the deadline
,  strftime('%Y-%m-%dT%H:%M:%S', (second_at) / 1000000, 'unixepoch') || printf('.%03dZ', (second_at) / 1000 % 1000) AS "second_at" -- when that was given
, second_at AS "second_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (sampled_at) / 1000000, 'unixepoch') || printf('.%03dZ', (sampled_at) / 1000 % 1000) AS "sampled_at" -- when the survey tool was instructed to ask about the contact
, sampled_at AS "sampled_at_us"
,  CASE confirmation WHEN 2 THEN 0 WHEN 3 THEN 1 END AS "confirmed" -- 1: the customer says that they were reached; 0: that they were not
FROM cases f WHERE is_drill = 0 AND first_mode <> 3;
CREATE VIEW v_response AS SELECT -- one row per flagged response
   number AS "number" -- sequence number; an edited response gets a new one
,  nullif(case_number, 0) AS "case_number" -- the case it opened or joined; null: it waits for updates
,  (SELECT text FROM name WHERE name.number = response.source) AS "source" -- source name
,  response_id AS "response_id" -- its id there; TOPIC/PARTITION/OFFSET where responses have none, and /LOG if that is not 0
,  (SELECT text FROM name WHERE name.number = response.topic) AS "topic" -- position in Kafka
,  partition AS "partition" -- position in Kafka
,  record_offset AS "offset" -- position in Kafka
,  log AS "log" -- topic incarnation, as in v_offset
,  strftime('%Y-%m-%dT%H:%M:%S', (record_at) / 1000000, 'unixepoch') || printf('.%03dZ', (record_at) / 1000 % 1000) AS "record_at" -- the record's own time
, record_at AS "record_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (submitted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (submitted_at) / 1000 % 1000) AS "submitted_at" -- when the customer answered
, submitted_at AS "submitted_at_us"
,  CASE submitted_note WHEN 0 THEN 'given' WHEN 1 THEN 'missing' WHEN 2 THEN 'unreadable' WHEN 3 THEN 'in-future' WHEN 4 THEN 'undated' WHEN 5 THEN 'edited' END AS "submitted_note" -- given; else the record's time is used, because it was missing, unreadable, or in-future: later than the record; edited: the score was changed later; undated: the record has none either, when it arrived is used
,  strftime('%Y-%m-%dT%H:%M:%S', (recorded_at) / 1000000, 'unixepoch') || printf('.%03dZ', (recorded_at) / 1000 % 1000) AS "recorded_at" -- when it was stored here; time until then counts as system delay
, recorded_at AS "recorded_at_us"
,  fields AS "fields" -- the fields that were read from it, as a JSON object
,  trail AS "trail" -- which rules and routes were tried and what decided, as JSON
,  traceparent AS "traceparent" -- W3C trace context of the record, if it had one
,  strftime('%Y-%m-%dT%H:%M:%S', (settles_at) / 1000000, 'unixepoch') || printf('.%03dZ', (settles_at) / 1000 % 1000) AS "settles_at" -- until when it waits for updates; null: it is in a case
, settles_at AS "settles_at_us"
,  changes AS "changes" -- number of edits; the Kafka position is that of the last one
,  is_withdrawn AS "is_withdrawn" -- 1: it was changed into one that is not flagged
,  item AS "item" -- its index in a record that holds several responses, from 0
FROM response WHERE case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0);
CREATE VIEW v_case_event AS SELECT -- one row per case event
   case_number AS "case_number" -- case number
,  sequence AS "sequence" -- 1, 2, ... within its case
,  CASE kind WHEN 0 THEN 'flagged' WHEN 1 THEN 'due' WHEN 2 THEN 'attempt' WHEN 3 THEN 'contact' WHEN 4 THEN 'claim' WHEN 5 THEN 'assign' WHEN 6 THEN 'close' WHEN 7 THEN 'undo' WHEN 8 THEN 'reopen' WHEN 9 THEN 'plan' WHEN 10 THEN 'appointment' WHEN 11 THEN 'commit' WHEN 12 THEN 'refer' WHEN 13 THEN 'kept' WHEN 14 THEN 'escalate' WHEN 15 THEN 'note' WHEN 16 THEN 'changed' WHEN 17 THEN 'forget' WHEN 18 THEN 'correct' WHEN 19 THEN 'reschedule' WHEN 20 THEN 'decline' END AS "event" -- flagged: a flagged response; changed: the response was edited; due: escalation, or a follow-up; anything else: what a person did
,  strftime('%Y-%m-%dT%H:%M:%S', (at) / 1000000, 'unixepoch') || printf('.%03dZ', (at) / 1000 % 1000) AS "recorded_at" -- when it was recorded; escalation uses this time
, at AS "recorded_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (coalesce(json_extract(detail, '$.happened'), at)) / 1000000, 'unixepoch') || printf('.%03dZ', (coalesce(json_extract(detail, '$.happened'), at)) / 1000 % 1000) AS "happened_at" -- when it happened, as the person says
, coalesce(json_extract(detail, '$.happened'), at) AS "happened_at_us"
,  json_extract(detail, '$.by') AS "by_whom" -- id of the person; or survey, quarantine, clock, roster, administrator
,  json_extract(detail, '$.door') AS "door" -- interface that recorded the action, such as closedloopctl
,  json_extract(detail, '$.caller') AS "caller" -- caller as identified by the interface: a local user, or uid N
,  act_key AS "act_key" -- idempotency key of the action
,  strftime('%Y-%m-%dT%H:%M:%S', (json_extract(detail, '$.due')) / 1000000, 'unixepoch') || printf('.%03dZ', (json_extract(detail, '$.due')) / 1000 % 1000) AS "due_at" -- for plan, appointment, commit, refer and reschedule: due time
, json_extract(detail, '$.due') AS "due_at_us"
,  json_extract(detail, '$.keeper') AS "keeper" -- for commit and refer: who has to do it
,  json_extract(detail, '$.keeps') AS "keeps" -- for kept, reschedule and decline: the commitment's sequence
,  json_extract(detail, '$.reached_in') AS "reached_in" -- the case whose contact has spared the customer a second call
,  json_extract(detail, '$.undoes') AS "undoes" -- for undo: the sequence of the action that was undone
,  json_extract(detail, '$.response') AS "response_id" -- for flagged and changed: the response
,  json_extract(detail, '$.owner') AS "owner" -- the new owner, if it changed
,  json_extract(detail, '$.channel') AS "channel" -- for attempt and contact: phone, visit, email, chat
,  json_extract(detail, '$.result') AS "result" -- for attempt and contact: no-answer, voicemail, spoke, ...
,  json_extract(detail, '$.minutes') AS "minutes" -- for attempt and contact: duration, if recorded
,  json_extract(detail, '$.note') AS "note" -- what the person wrote
,  json_extract(detail, '$.outcome') AS "outcome" -- for close: the outcome
,  json_extract(detail, '$.cause') AS "cause" -- for close: root cause
,  json_extract(detail, '$.amount') AS "amount" -- for close: money at stake or saved, in the company's currency
,  json_extract(detail, '$.reference') AS "reference" -- for close: ticket, order, credit note
,  json_extract(detail, '$.credit') AS "credit" -- for close: departments and people whose work helped
,  coalesce(json_extract(detail, '$.may_quote'), 0) AS "may_quote" -- for close: 1: the customer may be quoted
,  detail AS "detail" -- the whole event as JSON; a case's events replayed give the case
FROM case_event WHERE case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0);
CREATE VIEW v_commitment AS SELECT -- one row per commitment that was not undone
   case_number AS "case_number" -- case number
,  sequence AS "sequence" -- the event that recorded it
,  json_extract(detail, '$.note') AS "what" -- what was promised to the customer
,  json_extract(detail, '$.by') AS "by_whom" -- who recorded it
,  json_extract(detail, '$.keeper') AS "keeper" -- who has to do it: a person or a group
,  strftime('%Y-%m-%dT%H:%M:%S', (at) / 1000000, 'unixepoch') || printf('.%03dZ', (at) / 1000 % 1000) AS "promised_at" -- when it was recorded
, at AS "promised_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (coalesce((SELECT json_extract(k.detail, '$.due') FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 19 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1), json_extract(detail, '$.due'))) / 1000000, 'unixepoch') || printf('.%03dZ', (coalesce((SELECT json_extract(k.detail, '$.due') FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 19 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1), json_extract(detail, '$.due'))) / 1000 % 1000) AS "due_at" -- due time, as last rescheduled
, coalesce((SELECT json_extract(k.detail, '$.due') FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 19 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1), json_extract(detail, '$.due')) AS "due_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', ((SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 13 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1)) / 1000000, 'unixepoch') || printf('.%03dZ', ((SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 13 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1)) / 1000 % 1000) AS "kept_at" -- when it was marked as done
, (SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 13 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1) AS "kept_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', ((SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 20 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1)) / 1000000, 'unixepoch') || printf('.%03dZ', ((SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 20 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1)) / 1000 % 1000) AS "declined_at" -- when it was declined
, (SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 20 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1) AS "declined_at_us"
FROM case_event p WHERE p.kind IN (11, 12) AND case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0) AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = p.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = p.sequence);
CREATE VIEW v_delivery AS SELECT -- one row per message to one recipient on one channel
   number AS "number" -- as shown by closedloopctl deliveries
,  nullif(case_number, 0) AS "case_number" -- null: not about a case
,  epoch AS "epoch" -- the escalation run it belongs to, as in v_case
,  CASE WHEN rung >= 0 THEN rung END AS "rung" -- index of the escalation step, from 0; null: an event notification
,  occurrence AS "occurrence" -- 0, then 1, 2, ... of a step that repeats
,  sequence AS "event" -- the case event that decided it
,  recipient AS "recipient" -- id of the person, or channel:NAME
,  channel AS "channel" -- name of the channel
,  CASE why WHEN 0 THEN 'owner' WHEN 1 THEN 'manager' WHEN 2 THEN 'director' WHEN 3 THEN 'delegate' WHEN 4 THEN 'inform' WHEN 5 THEN 'group' WHEN 6 THEN 'person' WHEN 7 THEN 'field' WHEN 8 THEN 'channel' WHEN 9 THEN 'catch-all' END AS "why" -- what the recipient is to the case
,  CASE message WHEN 0 THEN 'alert' WHEN 1 THEN 'reminder' WHEN 2 THEN 'help-needed' WHEN 3 THEN 'help-told' WHEN 4 THEN 'window-missed' WHEN 5 THEN 'waiting-list' WHEN 6 THEN 'joined' WHEN 7 THEN 'reopened' WHEN 8 THEN 'claimed' WHEN 9 THEN 'contacted' WHEN 10 THEN 'closed' WHEN 11 THEN 'too-old' WHEN 12 THEN 'operator' WHEN 13 THEN 'test' WHEN 14 THEN 'did-you-meet' WHEN 15 THEN 'how-it-ended' WHEN 16 THEN 'commitment' WHEN 17 THEN 'commitment-due' WHEN 18 THEN 'commitment-settled' WHEN 19 THEN 'link' WHEN 20 THEN 'answer' WHEN 21 THEN 'changed' WHEN 22 THEN 'signal' WHEN 23 THEN 'no-second-call' WHEN 24 THEN 'handed-on' WHEN 25 THEN 'list' WHEN 26 THEN 'thanks' WHEN 27 THEN 'shift' WHEN 28 THEN 'digest' WHEN 29 THEN 'win-undone' WHEN 30 THEN 'appointment' WHEN 31 THEN 'improvement' END AS "message" -- which message: alert, reminder, ...
,  CASE state WHEN 0 THEN 'pending' WHEN 1 THEN 'accepted' WHEN 2 THEN 'failed' WHEN 3 THEN 'dropped' END AS "state" -- pending; accepted by the channel; failed permanently or given up; dropped: the customer was reached before, or another channel was faster
,  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "due_at" -- when it is due
, due_at AS "due_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (next_at) / 1000000, 'unixepoch') || printf('.%03dZ', (next_at) / 1000 % 1000) AS "next_at" -- pending: when it is tried next
, next_at AS "next_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (first_tried_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_tried_at) / 1000 % 1000) AS "first_tried_at" -- first attempt
, first_tried_at AS "first_tried_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (ended_at) / 1000000, 'unixepoch') || printf('.%03dZ', (ended_at) / 1000 % 1000) AS "ended_at" -- when it was accepted, failed or dropped
, ended_at AS "ended_at_us"
,  attempts AS "attempts" -- how often it was tried
,  code AS "code" -- last HTTP status or SMTP code; 0: none
,  detail AS "detail" -- text of the last reply from the receiver
,  late / 1000000 AS "late_seconds" -- how late its step was executed
,  fell_over AS "fell_over" -- 1: it took too long or failed, so the next channel was also used
,  note AS "note" -- other steps it covers, as JSON; the text of a message to operators; a list's kind
,  CASE hold WHEN 0 THEN 'no' WHEN 1 THEN 'no' WHEN 2 THEN 'storm' WHEN 3 THEN 'rate-limit' WHEN 4 THEN 'morning' END AS "held" -- why it has waited for others: no, storm, rate-limit, morning
,  nullif(list, 0) AS "list" -- the number of the grouped notification that replaces it, and whose result it shares; null: sent individually
,  CASE WHEN state = 1 THEN (ended_at - due_at) / 1000000 END AS "delay_seconds" -- from when it is due until it was accepted
,  instead_of AS "instead_of" -- who was to get it, and was away
FROM delivery WHERE case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0);
CREATE VIEW v_dead_letter AS SELECT -- one row per record that was dead-lettered
   number AS "number" -- as shown by closedloopctl dead-letters
,  topic AS "topic" -- position in Kafka
,  partition AS "partition" -- position in Kafka
,  record_offset AS "offset" -- position in Kafka
,  log AS "log" -- topic incarnation, as in v_offset
,  strftime('%Y-%m-%dT%H:%M:%S', (record_at) / 1000000, 'unixepoch') || printf('.%03dZ', (record_at) / 1000 % 1000) AS "record_at" -- the record's own time
, record_at AS "record_at_us"
,  reason AS "reason" -- why it was dead-lettered
,  key AS "key" -- the original bytes
,  value AS "value" -- the original bytes
,  headers AS "headers" -- its headers: JSON array of name and base64 value
,  bytes AS "bytes" -- size of key, value and headers; 0 once purged to free space
,  strftime('%Y-%m-%dT%H:%M:%S', (recorded_at) / 1000000, 'unixepoch') || printf('.%03dZ', (recorded_at) / 1000 % 1000) AS "recorded_at" -- when it was dead-lettered
, recorded_at AS "recorded_at_us"
,  CASE state WHEN 0 THEN 'kept' WHEN 1 THEN 'pending' WHEN 2 THEN 'published' WHEN 3 THEN 'replayed' WHEN 4 THEN 'left' END AS "state" -- kept: only here; pending: to be written to the dead-letter topic; published: it is there; replayed: it could be read after all; left: dismissed by an operator
FROM dead_letter;
CREATE VIEW v_offset AS SELECT -- one row per partition: how far it is read
   topic AS "topic" -- topic
,  partition AS "partition" -- partition
,  next_offset AS "next_offset" -- the next record to read: all before it are decided
,  generation AS "generation" -- raised when an operator resets the offset
,  nullif(anchor_offset, -1) AS "anchor_offset" -- the last record that was read; null: none yet
,  strftime('%Y-%m-%dT%H:%M:%S', (anchor_at) / 1000000, 'unixepoch') || printf('.%03dZ', (anchor_at) / 1000 % 1000) AS "anchor_at" -- its time
, anchor_at AS "anchor_at_us"
,  printf('%016x', anchor_hash) AS "anchor_hash" -- its hash, which reveals a recreated topic
,  log AS "log" -- topic incarnation: 0, incremented each time the topic is recreated
FROM kafka_offset;
CREATE VIEW v_anonymous AS SELECT -- flagged responses without a customer, which are only counted
   (SELECT text FROM name WHERE name.number = anonymous.source) AS "source" -- source name
,  nullif(territory, '') AS "territory" -- as written in territories.csv; null: none of those there
,  answers AS "answers" -- how many were flagged
,  strftime('%Y-%m-%dT%H:%M:%S', (first_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_at) / 1000 % 1000) AS "first_at" -- when the first of them was counted
, first_at AS "first_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (last_at) / 1000000, 'unixepoch') || printf('.%03dZ', (last_at) / 1000 % 1000) AS "last_at" -- when the last was counted
, last_at AS "last_at_us"
FROM anonymous;
CREATE VIEW v_silence AS SELECT -- one row per silence
   number AS "number" -- as shown by closedloopctl silences
,  CASE state WHEN 0 THEN 'runs' WHEN 1 THEN 'ends-soon' WHEN 2 THEN 'ending' WHEN 3 THEN 'over' END AS "state" -- runs; ends-soon: its author was reminded; ending: its cases are being looked at; over
,  rule AS "rule" -- filter; null: any
,  source AS "source" -- filter; null: any
,  territory AS "territory" -- filter; null: any
,  customer AS "customer" -- filter; null: any
,  unit AS "unit" -- filter; null: any
,  author AS "author" -- id of the person who began it
,  reason AS "reason" -- reason given by the author
,  strftime('%Y-%m-%dT%H:%M:%S', (began_at) / 1000000, 'unixepoch') || printf('.%03dZ', (began_at) / 1000 % 1000) AS "began_at" -- start time
, began_at AS "began_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (ends_at) / 1000000, 'unixepoch') || printf('.%03dZ', (ends_at) / 1000 % 1000) AS "ends_at" -- when it ends, or has ended
, ends_at AS "ends_at_us"
,  changed_by AS "changed_by" -- who last extended or ended it
FROM silence;
CREATE VIEW v_day AS SELECT -- one row per day and subject monitored by signals
   CASE kind WHEN 0 THEN 'source' WHEN 1 THEN 'territory' WHEN 2 THEN 'account' WHEN 3 THEN 'rule' WHEN 4 THEN 'unit' WHEN 5 THEN 'owner' WHEN 6 THEN 'cause' END AS "kind" -- source, territory, account, rule, unit, owner, cause
,  name AS "name" -- its name; a territory as territories.csv has it, a key account as the company is called
,  date(day * 86400, 'unixepoch') AS "day" -- in time_zone; of a response, when it came into Kafka
,  answers AS "answers" -- how many; of a rule those that it matched, of a unit those that could be classified
,  unhappy AS "unhappy" -- how many of them were flagged; of a unit's cause, the live cases closed with it
,  messages AS "messages" -- of an owner: alerts and reminders for them
,  acts AS "acts" -- of an owner: recorded actions
FROM tally;
CREATE VIEW v_followed AS SELECT -- one row per period in which a pilot tracks a dissatisfied customer
   unit AS "unit" -- unit of the owner chosen for their flagged response; empty: none
,  date(day * 86400, 'unixepoch') AS "day" -- of that response, in time_zone
,  case_number AS "case_number" -- which it opened or joined
,  CASE mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- of that response, as in v_case
,  (SELECT text FROM name WHERE name.number = followed.source) AS "source" -- source name
,  strftime('%Y-%m-%dT%H:%M:%S', (asked_at) / 1000000, 'unixepoch') || printf('.%03dZ', (asked_at) / 1000 % 1000) AS "asked_at" -- when it was given
, asked_at AS "asked_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (promised_at) / 1000000, 'unixepoch') || printf('.%03dZ', (promised_at) / 1000 % 1000) AS "promised_at" -- its deadline
, promised_at AS "promised_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (ends_at) / 1000000, 'unixepoch') || printf('.%03dZ', (ends_at) / 1000 % 1000) AS "ends_at" -- until when they are followed; null: they were erased before that
, ends_at AS "ends_at_us"
,  value AS "value" -- its field reports.value
,  strftime('%Y-%m-%dT%H:%M:%S', (reached_at) / 1000000, 'unixepoch') || printf('.%03dZ', (reached_at) / 1000 % 1000) AS "reached_at" -- the first contact since, in any case of theirs
, reached_at AS "reached_at_us"
,  second_score AS "second_score" -- of their first response to that source after the deadline, from 0 to 10
,  strftime('%Y-%m-%dT%H:%M:%S', (second_at) / 1000000, 'unixepoch') || printf('.%03dZ', (second_at) / 1000 % 1000) AS "second_at" -- when that was given
, second_at AS "second_at_us"
,  kept AS "kept" -- 0: a record says that they have left; 1: none does; null: there was no pilot.left
,  minutes AS "minutes" -- of the contacts and attempts since
,  untimed AS "untimed" -- how many of these did not say their minutes
FROM followed;
CREATE VIEW v_gap AS SELECT -- one row per run of records that were never read
   topic AS "topic" -- topic
,  partition AS "partition" -- partition
,  from_offset AS "from_offset" -- the first record that was never read
,  to_offset AS "to_offset" -- the first offset after the gap
,  CASE why WHEN 0 THEN 'expired' WHEN 1 THEN 'skipped' END AS "why" -- expired: Kafka had deleted them before they were read; skipped: an operator moved the offset past them
,  strftime('%Y-%m-%dT%H:%M:%S', (found_at) / 1000000, 'unixepoch') || printf('.%03dZ', (found_at) / 1000 % 1000) AS "found_at" -- when it was found, or skipped
, found_at AS "found_at_us"
FROM kafka_gap;
CREATE VIEW v_digest AS SELECT -- one row per digest; what it said is not kept
   number AS "number" -- sequence number
,  reader AS "reader" -- id of the recipient
,  CASE kind WHEN 0 THEN 'week' WHEN 1 THEN 'month' WHEN 2 THEN 'first' END AS "kind" -- week, month, first
,  date(end_day * 86400, 'unixepoch') AS "end_day" -- the day after its last one
,  is_asked_for AS "is_asked_for" -- 1: by `closedloopctl digest send`
,  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "due_at" -- when it was due
, due_at AS "due_at_us"
,  CASE rating WHEN 0 THEN 'none' WHEN 1 THEN 'useful' WHEN 2 THEN 'not-useful' WHEN 3 THEN 'opened' END AS "rating" -- useful, not-useful; else opened, by a read receipt; or none
FROM digest;
CREATE VIEW v_score AS SELECT -- daily score counts over all responses; sum the rows
   date(day * 86400, 'unixepoch') AS "day" -- day of submission, in time_zone
,  source AS "source" -- source name
,  nullif(unit, '') AS "unit" -- unit of the owner that the routes name
,  nullif(territory, '') AS "territory" -- as written in the response; of an anonymous one, as in territories.csv
,  nullif(department, '') AS "department" -- as written in the response
,  responses AS "responses" -- responses with at least one score
,  nps_9 + nps_10 AS "promoters" -- responses with an NPS score of 9 or 10
,  nps_7 + nps_8 AS "passives" -- with 7 or 8
,  nps_0 + nps_1 + nps_2 + nps_3 + nps_4 + nps_5 + nps_6 AS "detractors" -- with 0 to 6
,  csat_0 + csat_1 + csat_2 + csat_3 + csat_4 + csat_5 + csat_6 + csat_7 + csat_8 + csat_9 + csat_10 AS "csat_responses" -- responses with a CSAT score
,  csat_8 + csat_9 + csat_10 AS "csat_satisfied" -- of these, those in the top quarter of the scale
,  ces_0 + ces_1 + ces_2 + ces_3 + ces_4 + ces_5 + ces_6 + ces_7 + ces_8 + ces_9 + ces_10 AS "ces_responses" -- responses with a CES score
,  ces_sum AS "ces_total" -- sum of their scores, each as a fraction of its scale from 0 to 1
FROM score;
COMMIT;
