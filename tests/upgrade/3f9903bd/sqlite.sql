PRAGMA page_size = 8192;
PRAGMA auto_vacuum = 0;
PRAGMA application_id = 1129084272;
PRAGMA user_version = 2;
BEGIN TRANSACTION;
CREATE TABLE case_event ( case_number INTEGER NOT NULL, sequence INTEGER NOT NULL, kind INTEGER NOT NULL, at INTEGER NOT NULL, act_key TEXT, detail TEXT NOT NULL, PRIMARY KEY (case_number, sequence)) WITHOUT ROWID, STRICT;
INSERT INTO "case_event" VALUES(1,1,0,1798359105310036,NULL,'{"engine":1,"at":1798359105310036,"by":"survey","owner":"ana","id":"01a2b68e3ef48972ae56d3dedab20181","response":"r-1","source":"survey","customer":"c-1","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"submitted":1798359105268000,"window_ends":1798445505268000,"steps":[[0,0,0,0,"ana",1798359105268000],[1,0,0,1,"ana",1798359225268000],[2,0,1,4,"joe",1798445505268000]]}');
INSERT INTO "case_event" VALUES(1,2,3,1798359105351335,'crm-1','{"engine":1,"at":1798359105351335,"by":"ana","key":"crm-1","note":"Met her at the hotel","channel":"visit","result":"spoke"}');
INSERT INTO "case_event" VALUES(2,1,0,1798359105310036,NULL,'{"engine":1,"at":1798359105310036,"by":"survey","owner":"ana","id":"01a2b68e3ef887229e9932574b7cdf8f","response":"r-2","source":"survey","customer":"c-2","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"submitted":1798359105272000,"window_ends":1798445505272000,"steps":[[0,0,0,0,"ana",1798359105272000],[1,0,0,1,"ana",1798359225272000],[2,0,1,4,"joe",1798445505272000]]}');
INSERT INTO "case_event" VALUES(2,2,3,1798359105367130,NULL,'{"engine":1,"at":1798359105367130,"by":"ana","channel":"phone","result":"spoke"}');
INSERT INTO "case_event" VALUES(2,3,6,1798359105382663,NULL,'{"engine":1,"at":1798359105382663,"by":"ana","outcome":"recovered","cause":"billing","attempts_needed":3}');
INSERT INTO "case_event" VALUES(3,1,0,1798359105310036,NULL,'{"engine":1,"at":1798359105310036,"by":"survey","owner":"ana","id":"01a2b68e3efd8a128bfe2922e4e7d551","response":"r-3","source":"survey","customer":"c-3","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"submitted":1798359105277000,"window_ends":1798445505277000,"steps":[[0,0,0,0,"ana",1798359105277000],[1,0,0,1,"ana",1798359225277000],[2,0,1,4,"joe",1798445505277000]]}');
INSERT INTO "case_event" VALUES(3,2,2,1798359105397904,NULL,'{"engine":1,"at":1798359105397904,"by":"ana","channel":"phone","result":"voicemail","paused_until":1798445505397904,"steps":[[1,0,0,1,"ana",1798445505397904],[2,0,1,4,"joe",1798445505397904]]}');
INSERT INTO "case_event" VALUES(4,1,0,1798359105310036,NULL,'{"engine":1,"at":1798359105310036,"by":"survey","owner":"ana","id":"01a2b68e3f0181039da0d608cdc5d38e","response":"r-4","source":"survey","customer":"c-4","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"submitted":1798359105281000,"window_ends":1798445505281000,"steps":[[0,0,0,0,"ana",1798359105281000],[1,0,0,1,"ana",1798359225281000],[2,0,1,4,"joe",1798445505281000]]}');
INSERT INTO "case_event" VALUES(4,2,5,1798359105414526,NULL,'{"engine":1,"at":1798359105414526,"by":"joe","owner":"ben","steps":[[0,0,0,0,"ben",1798359105414526],[1,0,0,1,"ben",1798359225281000],[2,0,1,4,"joe",1798445505281000]],"tells":[[0,0,0,8,"ana",1798359105414526]]}');
INSERT INTO "case_event" VALUES(5,1,0,1798359105310036,NULL,'{"engine":1,"at":1798359105310036,"by":"survey","owner":"ana","id":"01a2b68e3f05861a961d71977d0aecd7","response":"r-5","source":"survey","customer":"c-5","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"submitted":1798359105285000,"window_ends":1798445505285000,"steps":[[0,0,0,0,"ana",1798359105285000],[1,0,0,1,"ana",1798359225285000],[2,0,1,4,"joe",1798445505285000]]}');
INSERT INTO "case_event" VALUES(6,1,0,1798359105310036,NULL,'{"engine":1,"at":1798359105310036,"by":"survey","owner":"ana","id":"01a2b68e3f0a84239a7356fcba6aaefb","response":"r-6","source":"survey","customer":"c-6","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"submitted":1798359105290000,"window_ends":1798445505290000,"steps":[[0,0,0,0,"ana",1798359105290000],[1,0,0,1,"ana",1798359225290000],[2,0,1,4,"joe",1798445505290000]]}');
CREATE TABLE cases ( number INTEGER PRIMARY KEY, id BLOB NOT NULL, source INTEGER NOT NULL, customer TEXT, territory TEXT, rule TEXT, policy INTEGER, opened_at INTEGER, state INTEGER NOT NULL, mode INTEGER NOT NULL, severity INTEGER NOT NULL, epoch INTEGER NOT NULL, sequence INTEGER NOT NULL, owner TEXT, owner_is_group INTEGER NOT NULL, submitted_at INTEGER, window_ends_at INTEGER, told_at INTEGER, paused_until INTEGER, attempts INTEGER NOT NULL, last_attempt_at INTEGER, last_attempt_result TEXT, last_attempt_channel TEXT, level INTEGER NOT NULL, responses INTEGER NOT NULL, first_contact_at INTEGER, contacted_at INTEGER, closed_at INTEGER, outcome TEXT, cause TEXT, is_held INTEGER NOT NULL, due_at INTEGER, steps TEXT) STRICT;
INSERT INTO "cases" VALUES(1,X'01A2B68E3EF48972AE56D3DEDAB20181',1,'c-1','UKI','detractor',1,1798359105310036,2,0,1,1,2,'ana',0,1798359105268000,1798445505268000,NULL,NULL,0,NULL,NULL,NULL,0,1,1798359105351335,1798359105351335,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO "cases" VALUES(2,X'01A2B68E3EF887229E9932574B7CDF8F',1,'c-2','UKI','detractor',1,1798359105310036,3,0,1,1,3,'ana',0,1798359105272000,1798445505272000,NULL,NULL,0,NULL,NULL,NULL,0,1,1798359105367130,1798359105367130,1798359105382663,'recovered','billing',0,NULL,NULL);
INSERT INTO "cases" VALUES(3,X'01A2B68E3EFD8A128BFE2922E4E7D551',1,'c-3','UKI','detractor',1,1798359105310036,1,0,1,1,2,'ana',0,1798359105277000,1798445505277000,NULL,1798445505397904,1,1798359105397904,'voicemail','phone',0,1,NULL,NULL,NULL,NULL,NULL,0,1798445505397904,'[[1,0,0,1,"ana",1798445505397904],[2,0,1,4,"joe",1798445505397904]]');
INSERT INTO "cases" VALUES(4,X'01A2B68E3F0181039DA0D608CDC5D38E',1,'c-4','UKI','detractor',1,1798359105310036,1,0,1,2,2,'ben',0,1798359105281000,1798445505281000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1798359225281000,'[[1,0,0,1,"ben",1798359225281000],[2,0,1,4,"joe",1798445505281000]]');
INSERT INTO "cases" VALUES(5,X'01A2B68E3F05861A961D71977D0AECD7',1,'c-5','UKI','detractor',1,1798359105310036,1,0,1,1,1,'ana',0,1798359105285000,1798445505285000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1798359225285000,'[[1,0,0,1,"ana",1798359225285000],[2,0,1,4,"joe",1798445505285000]]');
INSERT INTO "cases" VALUES(6,X'01A2B68E3F0A84239A7356FCBA6AAEFB',1,'c-6','UKI','detractor',1,1798359105310036,1,0,1,1,1,'ana',0,1798359105290000,1798445505290000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1798359225290000,'[[1,0,0,1,"ana",1798359225290000],[2,0,1,4,"joe",1798445505290000]]');
CREATE TABLE channel_state ( channel TEXT NOT NULL, recipient TEXT NOT NULL, disabled_at INTEGER, reason TEXT, PRIMARY KEY (channel, recipient)) WITHOUT ROWID, STRICT;
CREATE TABLE dead_letter ( number INTEGER PRIMARY KEY, topic TEXT NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, record_at INTEGER, reason TEXT NOT NULL, key BLOB, value BLOB, headers TEXT, recorded_at INTEGER, state INTEGER NOT NULL, bytes INTEGER NOT NULL, log INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "dead_letter" VALUES(1,'responses',0,0,1798359105301000,'not JSON',NULL,X'6E6F74204A534F4E','[]',1798359105310036,0,10,0);
CREATE TABLE delivery ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, epoch INTEGER NOT NULL, rung INTEGER NOT NULL, occurrence INTEGER NOT NULL, sequence INTEGER NOT NULL, recipient TEXT NOT NULL, channel TEXT NOT NULL, why INTEGER NOT NULL, message INTEGER NOT NULL, state INTEGER NOT NULL, due_at INTEGER, next_at INTEGER, first_tried_at INTEGER, ended_at INTEGER, attempts INTEGER NOT NULL, code INTEGER NOT NULL, detail TEXT, late INTEGER NOT NULL, fell_over INTEGER NOT NULL, note TEXT) STRICT;
INSERT INTO "delivery" VALUES(1,1,1,0,0,1,'ana','hook',0,0,1,1798359105268000,NULL,1798359105326931,1798359105326931,1,200,'HTTP 200',42036,0,NULL);
INSERT INTO "delivery" VALUES(2,2,1,0,0,1,'ana','hook',0,0,1,1798359105272000,NULL,1798359105326931,1798359105326931,1,200,'HTTP 200',38036,0,NULL);
INSERT INTO "delivery" VALUES(3,3,1,0,0,1,'ana','hook',0,0,1,1798359105277000,NULL,1798359105326931,1798359105326931,1,200,'HTTP 200',33036,0,NULL);
INSERT INTO "delivery" VALUES(4,4,1,0,0,1,'ana','hook',0,0,1,1798359105281000,NULL,1798359105326931,1798359105326931,1,200,'HTTP 200',29036,0,NULL);
INSERT INTO "delivery" VALUES(5,5,1,0,0,1,'ana','hook',0,0,1,1798359105285000,NULL,1798359105326931,1798359105326931,1,200,'HTTP 200',25036,0,NULL);
INSERT INTO "delivery" VALUES(6,6,1,0,0,1,'ana','hook',0,0,1,1798359105290000,NULL,1798359105326931,1798359105326931,1,200,'HTTP 200',20036,0,NULL);
INSERT INTO "delivery" VALUES(7,4,2,-2,0,2,'ana','hook',0,8,1,1798359105414526,NULL,1798359105428908,1798359105428908,1,200,'HTTP 200',0,0,'Ben Okoye');
INSERT INTO "delivery" VALUES(8,4,2,0,0,2,'ben','chat',0,0,1,1798359105414526,NULL,1798359105428908,1798359105428908,1,200,'HTTP 200',0,0,NULL);
CREATE TABLE figure ( one INTEGER PRIMARY KEY CHECK (one = 1), cases_open INTEGER NOT NULL, cases_contacted INTEGER NOT NULL, cases_closed INTEGER NOT NULL, deliveries_pending INTEGER NOT NULL, deliveries_failed INTEGER NOT NULL, dead_letters INTEGER NOT NULL, dead_letter_bytes INTEGER NOT NULL, overdue INTEGER NOT NULL, overdue_at INTEGER) STRICT;
INSERT INTO "figure" VALUES(1,4,1,1,0,0,1,10,0,1798359105254462);
CREATE TABLE kafka_attempt ( topic TEXT NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, deaths INTEGER NOT NULL, PRIMARY KEY (topic, partition, record_offset)) WITHOUT ROWID, STRICT;
CREATE TABLE kafka_gap ( number INTEGER PRIMARY KEY, topic TEXT NOT NULL, partition INTEGER NOT NULL, from_offset INTEGER NOT NULL, to_offset INTEGER NOT NULL, why INTEGER NOT NULL, found_at INTEGER) STRICT;
CREATE TABLE kafka_offset ( topic TEXT NOT NULL, partition INTEGER NOT NULL, next_offset INTEGER NOT NULL, generation INTEGER NOT NULL, anchor_offset INTEGER NOT NULL, anchor_at INTEGER, anchor_hash INTEGER NOT NULL, log INTEGER NOT NULL DEFAULT 0, PRIMARY KEY (topic, partition)) WITHOUT ROWID, STRICT;
INSERT INTO "kafka_offset" VALUES('responses',0,7,0,0,1798359105301000,-5906647260345918321,0);
CREATE TABLE meta (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID, STRICT;
INSERT INTO "meta" VALUES('clock','1798359105253843 4480515624 398342205');
INSERT INTO "meta" VALUES('kafka_cluster','cuS7yqJeRFm2rZT780aG5Q');
CREATE TABLE name ( number INTEGER PRIMARY KEY, text TEXT NOT NULL UNIQUE) STRICT;
INSERT INTO "name" VALUES(1,'survey');
INSERT INTO "name" VALUES(2,'responses');
CREATE TABLE policy ( number INTEGER PRIMARY KEY, name TEXT NOT NULL, version INTEGER NOT NULL, kept_at INTEGER, text TEXT NOT NULL) STRICT;
INSERT INTO "policy" VALUES(1,'one-day',1,1798359105250676,'policy = {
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
CREATE TABLE response ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, source INTEGER NOT NULL, response_id TEXT NOT NULL, topic INTEGER NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, record_at INTEGER, submitted_at INTEGER, recorded_at INTEGER, submitted_note INTEGER NOT NULL, fields TEXT, trail TEXT, traceparent TEXT, log INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "response" VALUES(1,1,1,'r-1',2,0,1,1798359105301000,1798359105268000,1798359105310036,0,'{"id":"r-1","submitted":"2026-12-27T08:11:45.268Z","customer":"c-1","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0);
INSERT INTO "response" VALUES(2,2,1,'r-2',2,0,2,1798359105301000,1798359105272000,1798359105310036,0,'{"id":"r-2","submitted":"2026-12-27T08:11:45.272Z","customer":"c-2","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0);
INSERT INTO "response" VALUES(3,3,1,'r-3',2,0,3,1798359105301000,1798359105277000,1798359105310036,0,'{"id":"r-3","submitted":"2026-12-27T08:11:45.277Z","customer":"c-3","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0);
INSERT INTO "response" VALUES(4,4,1,'r-4',2,0,4,1798359105301000,1798359105281000,1798359105310036,0,'{"id":"r-4","submitted":"2026-12-27T08:11:45.281Z","customer":"c-4","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0);
INSERT INTO "response" VALUES(5,5,1,'r-5',2,0,5,1798359105301000,1798359105285000,1798359105310036,0,'{"id":"r-5","submitted":"2026-12-27T08:11:45.285Z","customer":"c-5","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0);
INSERT INTO "response" VALUES(6,6,1,'r-6',2,0,6,1798359105301000,1798359105290000,1798359105310036,0,'{"id":"r-6","submitted":"2026-12-27T08:11:45.290Z","customer":"c-6","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it is there)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0);
CREATE UNIQUE INDEX response_id ON response (response_id, source);
CREATE INDEX response_case ON response (case_number);
CREATE UNIQUE INDEX case_id ON cases (id);
CREATE INDEX case_customer ON cases (customer, source) WHERE customer IS NOT NULL;
CREATE INDEX case_due ON cases (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX case_not_closed ON cases (state, mode, window_ends_at) WHERE state < 3;
CREATE UNIQUE INDEX case_event_act ON case_event (case_number, act_key) WHERE act_key IS NOT NULL;
CREATE UNIQUE INDEX delivery_key ON delivery (case_number, epoch, rung, occurrence, recipient, channel);
CREATE INDEX delivery_failed ON delivery (state) WHERE state = 2;
CREATE UNIQUE INDEX policy_version ON policy (name, version);
CREATE INDEX dead_letter_state ON dead_letter (state);
CREATE INDEX delivery_due ON delivery (channel, next_at) WHERE state = 0;
CREATE UNIQUE INDEX response_place ON response (record_offset, partition, topic, log);
CREATE UNIQUE INDEX dead_letter_place ON dead_letter (topic, partition, record_offset, log);
CREATE INDEX dead_letter_bytes ON dead_letter (state) WHERE bytes > 0;
CREATE VIEW v_case AS SELECT -- one row a case: a dissatisfied customer until somebody has reached them
  cases.number AS "number", -- the short number that people use
  substr(lower(hex(id)), 1, 8) || '-' || substr(lower(hex(id)), 9, 4) || '-' || substr(lower(hex(id)), 13, 4) || '-' || substr(lower(hex(id)), 17, 4) || '-' || substr(lower(hex(id)), 21, 12) AS "id", -- UUID; the same answer always opens the case with the same id, also after a restored backup
  CASE state WHEN 0 THEN 'new' WHEN 1 THEN 'open' WHEN 2 THEN 'contacted' WHEN 3 THEN 'closed' END AS "state", -- open: nobody has reached the customer; contacted: reached; closed: with an outcome
  CASE mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' END AS "mode", -- live; shadow: kept and measured, nobody is told; too-old: the answer was too old to alert
  CASE severity WHEN 0 THEN 'low' WHEN 1 THEN 'normal' WHEN 2 THEN 'high' WHEN 3 THEN 'critical' END AS "severity", -- low, normal, high, critical: the highest of its answers
  source.text AS "source", -- where its answers come from, a name of the configuration
  customer AS "customer", -- id of the customer; null: anonymous
  territory AS "territory", -- territory of the first answer
  rule AS "rule", -- the rule that flagged the first answer
  policy.name AS "policy", -- the policy that the case follows
  policy.version AS "policy_version", -- its version: a case keeps the one it was opened under
  owner AS "owner", -- id of the person or group it belongs to
  owner_is_group AS "owner_is_group", -- 1: a group, until one of its members claims the case
  strftime('%Y-%m-%dT%H:%M:%S', (submitted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (submitted_at) / 1000 % 1000) AS "submitted_at", -- when the customer answered; of a case that opened again: the latest time
  submitted_at AS "submitted_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (opened_at) / 1000000, 'unixepoch') || printf('.%03dZ', (opened_at) / 1000 % 1000) AS "opened_at", -- when the case was first opened
  opened_at AS "opened_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (window_ends_at) / 1000000, 'unixepoch') || printf('.%03dZ', (window_ends_at) / 1000 % 1000) AS "window_ends_at", -- until when the customer was to be reached
  window_ends_at AS "window_ends_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1))) / 1000000, 'unixepoch') || printf('.%03dZ', (coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1))) / 1000 % 1000) AS "told_at", -- when the owner's alert was accepted by their channel
  coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1)) AS "told_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (contacted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (contacted_at) / 1000 % 1000) AS "contacted_at", -- when the customer was reached, since the case was last opened
  contacted_at AS "contacted_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (closed_at) / 1000000, 'unixepoch') || printf('.%03dZ', (closed_at) / 1000 % 1000) AS "closed_at", -- when it was closed
  closed_at AS "closed_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (first_contact_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_contact_at) / 1000 % 1000) AS "first_contact_at", -- when the customer was reached for the first time in this case
  first_contact_at AS "first_contact_at_us",
  (contacted_at - submitted_at) / 1000000 AS "seconds_to_contact", -- from the answer to the contact, nights and weekends included
  contacted_at <= window_ends_at AS "is_in_time", -- 1: reached within the window; null: not reached yet
  attempts AS "attempts", -- attempts that did not reach the customer, since the case was last opened
  strftime('%Y-%m-%dT%H:%M:%S', (last_attempt_at) / 1000000, 'unixepoch') || printf('.%03dZ', (last_attempt_at) / 1000 % 1000) AS "last_attempt_at", -- the last of them
  last_attempt_at AS "last_attempt_at_us",
  last_attempt_channel AS "last_attempt_channel", -- how: phone, visit, email, chat
  last_attempt_result AS "last_attempt_result", -- what came of it: no-answer, voicemail, bounced, ...
  strftime('%Y-%m-%dT%H:%M:%S', (paused_until) / 1000000, 'unixepoch') || printf('.%03dZ', (paused_until) / 1000 % 1000) AS "paused_until", -- until when an attempt holds the ladder back
  paused_until AS "paused_until_us",
  level AS "level", -- rungs that told somebody other than the owner, since the case was last opened
  responses AS "responses", -- how many unhappy answers it holds
  epoch AS "epoch", -- how often its ladder was started: 1, more after it was opened or handed over again
  sequence AS "events", -- number of its last event
  outcome AS "outcome", -- of a closed case: recovered, partly, lost, declined, wrong-person, already-handled, duplicate, not-a-complaint, unreachable
  cause AS "cause", -- root cause, as it was given at the close
  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "next_step_at", -- when the ladder looks at it next; null: it waits for nothing
  due_at AS "next_step_at_us",
  is_held AS "is_held" -- 1: a step is due and waits for the fate of the owner's alert
FROM cases LEFT JOIN policy ON policy.number = cases.policy LEFT JOIN name AS source ON source.number = cases.source;
CREATE VIEW v_response AS SELECT -- one row an answer that asked for a call
  response.number AS "number", -- counts the answers that were flagged
  case_number AS "case_number", -- the case it opened or joined
  source.text AS "source", -- where it comes from, a name of the configuration
  response_id AS "response_id", -- its id there; TOPIC/PARTITION/OFFSET where answers have none, and /LOG if that is not 0
  topic.text AS "topic", -- its place in Kafka: topic,
  partition AS "partition", -- partition
  record_offset AS "offset", -- and offset
  response.log AS "log", -- the log that it stands in, as in v_offset
  strftime('%Y-%m-%dT%H:%M:%S', (record_at) / 1000000, 'unixepoch') || printf('.%03dZ', (record_at) / 1000 % 1000) AS "record_at", -- the record's own time
  record_at AS "record_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (submitted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (submitted_at) / 1000 % 1000) AS "submitted_at", -- when the customer answered
  submitted_at AS "submitted_at_us",
  CASE submitted_note WHEN 0 THEN 'given' WHEN 1 THEN 'missing' WHEN 2 THEN 'unreadable' WHEN 3 THEN 'in-future' END AS "submitted_note", -- given; else the record's time is used, because it was missing, unreadable, or in-future: later than the record
  strftime('%Y-%m-%dT%H:%M:%S', (recorded_at) / 1000000, 'unixepoch') || printf('.%03dZ', (recorded_at) / 1000 % 1000) AS "recorded_at", -- when it was stored here; what is lost until then is our delay
  recorded_at AS "recorded_at_us",
  fields AS "fields", -- the fields that were read from it, as a JSON object
  trail AS "trail", -- which rules and routes were tried and what decided, as JSON
  traceparent AS "traceparent" -- W3C trace context of the record, if it had one
FROM response LEFT JOIN name AS source ON source.number = response.source LEFT JOIN name AS topic ON topic.number = response.topic;
CREATE VIEW v_case_event AS SELECT -- one row for each thing that happened to a case
  case_number AS "case_number", -- whose event it is
  sequence AS "sequence", -- 1, 2, ... within its case
  CASE kind WHEN 0 THEN 'flagged' WHEN 1 THEN 'due' WHEN 2 THEN 'attempt' WHEN 3 THEN 'contact' WHEN 4 THEN 'claim' WHEN 5 THEN 'assign' WHEN 6 THEN 'close' END AS "event", -- flagged: an unhappy answer; due: the ladder; attempt, contact, claim, assign, close: what a person did
  strftime('%Y-%m-%dT%H:%M:%S', (at) / 1000000, 'unixepoch') || printf('.%03dZ', (at) / 1000 % 1000) AS "recorded_at", -- when it was recorded: what the ladder goes by
  at AS "recorded_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (coalesce(json_extract(detail, '$.happened'), at)) / 1000000, 'unixepoch') || printf('.%03dZ', (coalesce(json_extract(detail, '$.happened'), at)) / 1000 % 1000) AS "happened_at", -- when it happened, as the person says
  coalesce(json_extract(detail, '$.happened'), at) AS "happened_at_us",
  json_extract(detail, '$.by') AS "by_whom", -- id of the person; or survey, clock, roster, administrator
  act_key AS "act_key", -- the sender's key of an act: the same key twice is one act
  json_extract(detail, '$.response') AS "response_id", -- of flagged: the answer
  json_extract(detail, '$.owner') AS "owner", -- whom the case belongs to from then on, if it changed
  json_extract(detail, '$.channel') AS "channel", -- of attempt and contact: phone, visit, email, chat
  json_extract(detail, '$.result') AS "result", -- of attempt and contact: no-answer, voicemail, spoke, ...
  json_extract(detail, '$.note') AS "note", -- what the person wrote
  json_extract(detail, '$.outcome') AS "outcome", -- of close
  json_extract(detail, '$.cause') AS "cause", -- of close: root cause
  json_extract(detail, '$.amount') AS "amount", -- of close: money at stake or saved, in the company's currency
  json_extract(detail, '$.reference') AS "reference", -- of close: ticket, order, credit note
  json_extract(detail, '$.credit') AS "credit", -- of close: departments and people whose work helped
  coalesce(json_extract(detail, '$.may_quote'), 0) AS "may_quote", -- of close: 1: the customer may be quoted
  detail AS "detail" -- the whole event as JSON; a case's events replayed give the case
FROM case_event;
CREATE VIEW v_delivery AS SELECT -- one row a message to one recipient on one channel
  number AS "number", -- as shown by closedloopctl deliveries
  nullif(case_number, 0) AS "case_number", -- null: not about a case
  epoch AS "epoch", -- the start of the ladder that it belongs to
  CASE WHEN rung >= 0 THEN rung END AS "rung", -- rung of the policy's ladder, from 0; null: told of an event
  occurrence AS "occurrence", -- 0, then 1, 2, ... of a rung that repeats
  sequence AS "event", -- the case event that decided it
  recipient AS "recipient", -- id of the person, or channel:NAME
  channel AS "channel", -- name of the channel
  CASE why WHEN 0 THEN 'owner' WHEN 1 THEN 'manager' WHEN 2 THEN 'director' WHEN 3 THEN 'delegate' WHEN 4 THEN 'inform' WHEN 5 THEN 'group' WHEN 6 THEN 'person' WHEN 7 THEN 'field' WHEN 8 THEN 'channel' WHEN 9 THEN 'catch-all' END AS "why", -- what the recipient is to the case
  CASE message WHEN 0 THEN 'alert' WHEN 1 THEN 'reminder' WHEN 2 THEN 'help-needed' WHEN 3 THEN 'help-told' WHEN 4 THEN 'window-missed' WHEN 5 THEN 'waiting-list' WHEN 6 THEN 'joined' WHEN 7 THEN 'reopened' WHEN 8 THEN 'claimed' WHEN 9 THEN 'contacted' WHEN 10 THEN 'closed' WHEN 11 THEN 'too-old' WHEN 12 THEN 'operator' WHEN 13 THEN 'test' END AS "message", -- which message: alert, reminder, ...
  CASE state WHEN 0 THEN 'pending' WHEN 1 THEN 'accepted' WHEN 2 THEN 'failed' WHEN 3 THEN 'dropped' END AS "state", -- pending; accepted by the channel; failed for good or given up; dropped: the customer was reached before, or another channel was faster
  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "due_at", -- when it should go
  due_at AS "due_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (next_at) / 1000000, 'unixepoch') || printf('.%03dZ', (next_at) / 1000 % 1000) AS "next_at", -- pending: when it is tried next
  next_at AS "next_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (first_tried_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_tried_at) / 1000 % 1000) AS "first_tried_at", -- when it was tried for the first time
  first_tried_at AS "first_tried_at_us",
  strftime('%Y-%m-%dT%H:%M:%S', (ended_at) / 1000000, 'unixepoch') || printf('.%03dZ', (ended_at) / 1000 % 1000) AS "ended_at", -- when it was accepted, failed or dropped
  ended_at AS "ended_at_us",
  attempts AS "attempts", -- how often it was tried
  code AS "code", -- the last answer: HTTP status, SMTP code; 0: none
  detail AS "detail", -- the last answer in words
  late / 1000000 AS "late_seconds", -- how late its rung was decided
  fell_over AS "fell_over", -- 1: it took too long or failed, so the next channel was asked as well
  note AS "note" -- rungs that it stands for as well, as JSON; the text of a message to operators
FROM delivery;
CREATE VIEW v_dead_letter AS SELECT -- one row a record that could not be read
  number AS "number", -- as shown by closedloopctl dead-letters
  topic AS "topic", -- the record's place: topic,
  partition AS "partition", -- partition
  record_offset AS "offset", -- and offset
  log AS "log", -- the log that it stands in, as in v_offset
  strftime('%Y-%m-%dT%H:%M:%S', (record_at) / 1000000, 'unixepoch') || printf('.%03dZ', (record_at) / 1000 % 1000) AS "record_at", -- the record's own time
  record_at AS "record_at_us",
  reason AS "reason", -- why it could not be read
  key AS "key", -- its key, the original bytes
  value AS "value", -- its value, the original bytes
  headers AS "headers", -- its headers: JSON array of name and base64 value
  bytes AS "bytes", -- of key, value and headers; 0 once they were taken away to make room
  strftime('%Y-%m-%dT%H:%M:%S', (recorded_at) / 1000000, 'unixepoch') || printf('.%03dZ', (recorded_at) / 1000 % 1000) AS "recorded_at", -- when it was set aside
  recorded_at AS "recorded_at_us",
  CASE state WHEN 0 THEN 'kept' WHEN 1 THEN 'pending' WHEN 2 THEN 'published' WHEN 3 THEN 'replayed' END AS "state" -- kept: only here; pending: to be written to the dead-letter topic; published: it is there; replayed: it could be read after all
FROM dead_letter;
CREATE VIEW v_offset AS SELECT -- one row a partition: how far it is read
  topic AS "topic", -- topic
  partition AS "partition", -- partition
  next_offset AS "next_offset", -- the next record to read: all before it are decided
  generation AS "generation", -- raised when an operator resets the offset
  nullif(anchor_offset, -1) AS "anchor_offset", -- the last record that was read; null: none yet
  strftime('%Y-%m-%dT%H:%M:%S', (anchor_at) / 1000000, 'unixepoch') || printf('.%03dZ', (anchor_at) / 1000 % 1000) AS "anchor_at", -- its time
  anchor_at AS "anchor_at_us",
  printf('%016x', anchor_hash) AS "anchor_hash", -- its hash: tells at the start whether the topic is still the same
  log AS "log" -- which log of that name it is: 0, and one more each time that the topic was made anew
FROM kafka_offset;
CREATE VIEW v_gap AS SELECT -- one row for each run of records that were never read
  topic AS "topic", -- topic
  partition AS "partition", -- partition
  from_offset AS "from_offset", -- the first record that was never read
  to_offset AS "to_offset", -- the record behind the last of them
  CASE why WHEN 0 THEN 'expired' WHEN 1 THEN 'skipped' END AS "why", -- expired: Kafka had deleted them before they were read; skipped: an operator went on behind them
  strftime('%Y-%m-%dT%H:%M:%S', (found_at) / 1000000, 'unixepoch') || printf('.%03dZ', (found_at) / 1000 % 1000) AS "found_at", -- when it was found, or skipped
  found_at AS "found_at_us"
FROM kafka_gap;
COMMIT;
