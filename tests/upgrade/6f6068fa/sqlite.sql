PRAGMA page_size = 8192;
PRAGMA auto_vacuum = 0;
PRAGMA application_id = 1129084272;
PRAGMA user_version = 37;
BEGIN TRANSACTION;
CREATE TABLE absence ( number INTEGER PRIMARY KEY, person TEXT NOT NULL, from_at INTEGER NOT NULL, until_at INTEGER NOT NULL, delegate TEXT, origin TEXT) STRICT;
CREATE TABLE "address_lost" ( channel TEXT NOT NULL, recipient TEXT NOT NULL, disabled_at INTEGER, reason TEXT, PRIMARY KEY (channel, recipient)) WITHOUT ROWID, STRICT;
CREATE TABLE ageing ( number INTEGER NOT NULL, kind INTEGER NOT NULL, source TEXT NOT NULL, since INTEGER, PRIMARY KEY (number, kind)) WITHOUT ROWID, STRICT;
CREATE TABLE anonymous ( source INTEGER NOT NULL, territory TEXT NOT NULL, answers INTEGER NOT NULL, first_at INTEGER, last_at INTEGER, PRIMARY KEY (source, territory)) WITHOUT ROWID, STRICT;
CREATE TABLE audit ( source TEXT PRIMARY KEY, configured_at INTEGER NOT NULL, audited_at INTEGER, resume_at INTEGER NOT NULL, dismissed_at INTEGER, warnings INTEGER NOT NULL, dismissed INTEGER NOT NULL, warning TEXT, error TEXT, topic TEXT, settings INTEGER NOT NULL DEFAULT 0, changed_at INTEGER, learnt_at INTEGER) WITHOUT ROWID, STRICT;
INSERT INTO "audit" VALUES('survey',1799144791006268,NULL,1799144791006268,NULL,0,0,NULL,NULL,'responses',-7542205565093335240,NULL,NULL);
CREATE TABLE audit_finding ( source TEXT NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, item INTEGER NOT NULL, record_at INTEGER NOT NULL, reason INTEGER NOT NULL, state INTEGER NOT NULL, PRIMARY KEY (source, partition, record_offset, item, record_at)) WITHOUT ROWID, STRICT;
CREATE TABLE audit_offset ( topic TEXT NOT NULL, partition INTEGER NOT NULL, log INTEGER NOT NULL, audited_to INTEGER NOT NULL, dismissed_to INTEGER NOT NULL, PRIMARY KEY (topic, partition, log)) WITHOUT ROWID, STRICT;
CREATE TABLE audit_share ( source TEXT NOT NULL, sign INTEGER NOT NULL, count INTEGER NOT NULL, base INTEGER NOT NULL, found INTEGER NOT NULL, accepted INTEGER NOT NULL, accepted_at INTEGER, kinds INTEGER NOT NULL DEFAULT 0, hours INTEGER NOT NULL DEFAULT 0, accepted_kinds INTEGER NOT NULL DEFAULT 0, raised_kinds INTEGER NOT NULL DEFAULT 0, raised_count INTEGER NOT NULL DEFAULT 0, raised_from INTEGER, raised_until INTEGER, PRIMARY KEY (source, sign)) WITHOUT ROWID, STRICT;
CREATE TABLE case_event ( case_number INTEGER NOT NULL, sequence INTEGER NOT NULL, kind INTEGER NOT NULL, at INTEGER NOT NULL, act_key TEXT, detail TEXT NOT NULL, PRIMARY KEY (case_number, sequence)) WITHOUT ROWID, STRICT;
INSERT INTO "case_event" VALUES(1,1,0,1799144791133980,NULL,'{"engine":5,"at":1799144791133980,"by":"survey","owner":"ana","submitted":1799144791110000,"window_ends":1799231191110000,"id":"01a2e562dc468972ae56d3dedab20181","informs_customer":1,"response":"r-1","source":"survey","customer":"c-1","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144791110000],[1,0,0,1,"ana",1799144911110000],[2,0,1,4,"joe",1799231191110000]]}');
INSERT INTO "case_event" VALUES(1,2,3,1799144791167849,'crm-1','{"engine":5,"at":1799144791167849,"by":"ana","door":"closedloopctl","caller":"root","key":"crm-1","note":"Met her at the hotel","channel":"visit","result":"spoke","answers":1,"is_told":1,"worked":0,"resolve_by_policy":1799576791167849,"follow_ups":[[0,3,"ana",null,1799576791167849,1799547991167849,0]]}');
INSERT INTO "case_event" VALUES(2,1,0,1799144791133980,NULL,'{"engine":5,"at":1799144791133980,"by":"survey","owner":"ana","submitted":1799144791112000,"window_ends":1799231191112000,"id":"01a2e562dc4887229e9932574b7cdf8f","informs_customer":1,"response":"r-2","source":"survey","customer":"c-2","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144791112000],[1,0,0,1,"ana",1799144911112000],[2,0,1,4,"joe",1799231191112000]]}');
INSERT INTO "case_event" VALUES(2,2,3,1799144791181807,NULL,'{"engine":5,"at":1799144791181807,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":0,"resolve_by_policy":1799576791181807,"follow_ups":[[0,3,"ana",null,1799576791181807,1799547991181807,0]]}');
INSERT INTO "case_event" VALUES(2,3,6,1799144791196048,NULL,'{"engine":5,"at":1799144791196048,"by":"ana","door":"closedloopctl","caller":"root","cause":"billing","attempts_needed":3,"outcome":"recovered"}');
INSERT INTO "case_event" VALUES(3,1,0,1799144791133980,NULL,'{"engine":5,"at":1799144791133980,"by":"survey","owner":"ana","submitted":1799144791113000,"window_ends":1799231191113000,"id":"01a2e562dc498a128bfe2922e4e7d551","informs_customer":1,"response":"r-3","source":"survey","customer":"c-3","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144791113000],[1,0,0,1,"ana",1799144911113000],[2,0,1,4,"joe",1799231191113000]]}');
INSERT INTO "case_event" VALUES(3,2,2,1799144791209984,NULL,'{"engine":5,"at":1799144791209984,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"voicemail","paused_until":1799231191209984,"apart_until":1799231191209984,"retry":1799227591113000,"is_told":1,"steps":[[1,0,0,1,"ana",1799231191209984],[2,0,1,4,"joe",1799231191209984]]}');
INSERT INTO "case_event" VALUES(4,1,0,1799144791133980,NULL,'{"engine":5,"at":1799144791133980,"by":"survey","owner":"ana","submitted":1799144791115000,"window_ends":1799231191115000,"id":"01a2e562dc4b81039da0d608cdc5d38e","informs_customer":1,"response":"r-4","source":"survey","customer":"c-4","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144791115000],[1,0,0,1,"ana",1799144911115000],[2,0,1,4,"joe",1799231191115000]]}');
INSERT INTO "case_event" VALUES(4,2,5,1799144791224549,NULL,'{"engine":5,"at":1799144791224549,"by":"joe","door":"closedloopctl","caller":"root","owner":"ben","is_told":1,"had_no_time":1,"steps":[[0,0,0,0,"ben",1799144791224549],[1,0,0,1,"ben",1799144911115000],[2,0,1,4,"joe",1799231191115000]],"tells":[[0,1,0,8,"ana",1799144791224549]]}');
INSERT INTO "case_event" VALUES(5,1,0,1799144791133980,NULL,'{"engine":5,"at":1799144791133980,"by":"survey","owner":"ana","submitted":1799144791116000,"window_ends":1799231191116000,"id":"01a2e562dc4c861a961d71977d0aecd7","informs_customer":1,"response":"r-5","source":"survey","customer":"c-5","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144791116000],[1,0,0,1,"ana",1799144911116000],[2,0,1,4,"joe",1799231191116000]]}');
INSERT INTO "case_event" VALUES(6,1,0,1799144791133980,NULL,'{"engine":5,"at":1799144791133980,"by":"survey","owner":"ana","submitted":1799144791117000,"window_ends":1799231191117000,"id":"01a2e562dc4d84239a7356fcba6aaefb","informs_customer":1,"response":"r-6","source":"survey","customer":"c-6","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144791117000],[1,0,0,1,"ana",1799144911117000],[2,0,1,4,"joe",1799231191117000]]}');
INSERT INTO "case_event" VALUES(7,1,0,1799144791261996,NULL,'{"engine":5,"at":1799144791261996,"by":"survey","owner":"ana","submitted":1799144791230000,"window_ends":1799231191230000,"id":"01a2e562dcbe8f708d82895a7ffa3beb","informs_customer":1,"response":"r-7","source":"survey","customer":"c-7","account":2666458829069364,"territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":12000,"score":2,"steps":[[0,0,0,0,"ana",1799144791230000],[1,0,0,1,"ana",1799144911230000],[2,0,1,4,"joe",1799231191230000]]}');
INSERT INTO "case_event" VALUES(7,2,3,1799144792324904,NULL,'{"engine":5,"at":1799144792324904,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":1,"resolve_by_policy":1799576792324904,"follow_ups":[[0,3,"ana",null,1799576792324904,1799547992324904,0]]}');
INSERT INTO "case_event" VALUES(7,3,6,1799144792338982,NULL,'{"engine":5,"at":1799144792338982,"by":"ana","door":"closedloopctl","caller":"root","cause":"delivery","attempts_needed":3,"outcome":"recovered"}');
INSERT INTO "case_event" VALUES(7,4,24,1799144792347280,'customer 7 1799144792338982 no','{"engine":5,"at":1799144792347280,"by":"customer","door":"customer","key":"customer 7 1799144792338982 no","note":"Round 1","owner":"ana","submitted":1799144792347280,"window_ends":1799231192347280,"alert":1,"steps":[[1,0,0,1,"ana",1799144912347280],[2,0,1,4,"joe",1799231192347280]],"tells":[[0,0,0,7,"ana",1799144792347280],[0,0,1,34,"joe",1799144792347280]]}');
INSERT INTO "case_event" VALUES(7,5,3,1799144792362705,NULL,'{"engine":5,"at":1799144792362705,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"worked":1,"own_work":0,"resolve_by_policy":1799576792362705,"follow_ups":[[0,3,"ana",null,1799576792362705,1799547992362705,0]]}');
INSERT INTO "case_event" VALUES(7,6,6,1799144792377265,NULL,'{"engine":5,"at":1799144792377265,"by":"ana","door":"closedloopctl","caller":"root","cause":"delivery","attempts_needed":3,"outcome":"recovered"}');
INSERT INTO "case_event" VALUES(7,7,23,1799144792386266,'customer 7 1799144792377265 yes','{"engine":5,"at":1799144792386266,"by":"customer","door":"customer","key":"customer 7 1799144792377265 yes","note":"Round 2","tells":[[0,0,0,35,"ana",1799144792386266]]}');
INSERT INTO "case_event" VALUES(8,1,0,1799144791261996,NULL,'{"engine":5,"at":1799144791261996,"by":"survey","owner":"ana","submitted":1799144791232000,"window_ends":1799231191232000,"id":"01a2e562dcc0858f88963432782a7ab5","informs_customer":1,"response":"r-8","source":"survey","customer":"c-8","account":1800052095590639,"territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":3000,"score":2,"steps":[[0,0,0,0,"ana",1799144791232000],[1,0,0,1,"ana",1799144911232000],[2,0,1,4,"joe",1799231191232000]]}');
INSERT INTO "case_event" VALUES(8,2,3,1799144792410679,NULL,'{"engine":5,"at":1799144792410679,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":1,"resolve_by_policy":1799576792410679,"follow_ups":[[0,3,"ana",null,1799576792410679,1799547992410679,0]]}');
INSERT INTO "case_event" VALUES(8,3,11,1799144792425374,NULL,'{"engine":5,"at":1799144792425374,"by":"ana","door":"closedloopctl","caller":"root","note":"Refund","due":1799835992398000,"keeper":"ana","resolve_by_policy":1799576792410679,"follow_ups":[[3,2,"ana","Refund",1799835992398000,1799749592398000,0],[0,3,"ana",null,1799835992398000,1799807192398000,0]]}');
INSERT INTO "case_event" VALUES(8,4,19,1799144792440143,NULL,'{"engine":5,"at":1799144792440143,"by":"ana","door":"closedloopctl","caller":"root","note":"Bank","due":1800181592398000,"keeps":3,"resolve_by_policy":1799576792410679,"follow_ups":[[3,2,"ana","Refund",1800181592398000,1800095192398000,0],[0,3,"ana",null,1800181592398000,1800152792398000,0]]}');
INSERT INTO "case_event" VALUES(8,5,0,1799144792590894,NULL,'{"engine":5,"at":1799144792590894,"by":"clerk:2:former","door":"closedloopctl","caller":"root","owner":"ana","submitted":1799144792590894,"window_ends":1799231192590894,"id":"01a2e562dcc0858f88963432782a7ab5","informs_customer":1,"response":"call-2","source":"staff-entry","customer":"c-8","rule":"staff-entry","severity":1,"policy":"one-day","version":1,"name":"Tom","phone":"+442055500118","original_name":"Tom Berg","original_phone":"+44 20 5550 0108","is_corrected":1,"resets_attempts":1,"value":3000,"steps":[[0,0,0,0,"ana",1799144792590894],[1,0,0,1,"ana",1799144912590894],[2,0,1,4,"joe",1799231192590894]]}');
INSERT INTO "case_event" VALUES(9,1,0,1799144791261996,NULL,'{"engine":5,"at":1799144791261996,"by":"survey","owner":"ana","submitted":1799144791234000,"window_ends":1799231191234000,"id":"01a2e562dcc28388bf453baee14ea3b7","informs_customer":1,"response":"r-9","source":"survey","customer":"c-9","account":2666458829069364,"territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":12000,"score":2,"steps":[[0,0,0,0,"ana",1799144791234000],[1,0,0,1,"ana",1799144911234000],[2,0,1,4,"joe",1799231191234000]]}');
INSERT INTO "case_event" VALUES(9,2,3,1799144792456192,NULL,'{"engine":5,"at":1799144792456192,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":1,"resolve_by_policy":1799576792456192,"follow_ups":[[0,3,"ana",null,1799576792456192,1799547992456192,0]]}');
INSERT INTO "case_event" VALUES(9,3,6,1799144792472331,NULL,'{"engine":5,"at":1799144792472331,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"outcome":"lost","amount":5000}');
INSERT INTO "case_event" VALUES(10,1,0,1799144792531095,NULL,'{"engine":5,"at":1799144792531095,"by":"clerk:2:former","door":"closedloopctl","caller":"root","owner":"ana","submitted":1799144792531095,"window_ends":1799231192531095,"id":"01a2e562e1d3812685e276b1f9ff639c","informs_customer":1,"response":"call-1","source":"staff-entry","customer":"+442055500110","territory":"UKI","rule":"staff-entry","severity":1,"policy":"one-day","version":1,"steps":[[0,0,0,0,"ana",1799144792531095],[1,0,0,1,"ana",1799144912531095],[2,0,1,4,"joe",1799231192531095]]}');
INSERT INTO "case_event" VALUES(10,2,10,1799144792643812,NULL,'{"engine":5,"at":1799144792643812,"by":"ana","door":"closedloopctl","caller":"root","paused_until":1799403992643761,"due":1799317592643761,"answers":1,"is_told":1,"own_work":0,"steps":[[1,0,0,1,"ana",1799403992643761],[2,0,1,4,"joe",1799403992643761]],"follow_ups":[[2,0,"ana",null,1799317592643761,1799319392643761,0,true]]}');
INSERT INTO "case_event" VALUES(10,3,25,1799144792659747,NULL,'{"engine":5,"at":1799144792659747,"by":"ana","door":"closedloopctl","caller":"root","note":"Sorry","channel":"sms","result":"written","paused_until":1799403992643761,"apart_until":1799231192659747,"answers":1,"keeps_appointment":1,"steps":[[1,0,0,1,"ana",1799403992643761],[2,0,1,4,"joe",1799403992643761]]}');
INSERT INTO "case_event" VALUES(10,4,3,1799144792666928,NULL,'{"engine":5,"at":1799144792666928,"by":"ana","door":"customer-reply","channel":"sms","result":"customer-replied","answers":1,"keeps_appointment":1,"worked":0,"resolve_by_policy":1799576792666928,"follow_ups":[[0,3,"ana",null,1799576792666928,1799547992666928,0]]}');
INSERT INTO "case_event" VALUES(10,5,15,1799144792666928,'customer 10 message 3 0 b9986eef','{"engine":5,"at":1799144792666928,"by":"customer","door":"customer","key":"customer 10 message 3 0 b9986eef","note":"Please bring the invoice","wants_answer":1,"keeps_appointment":1,"tells":[[0,1,0,35,"ana",1799144792666928]],"follow_ups":[[5,5,"ana",null,1799231192666928,1799144912666928,0]]}');
INSERT INTO "case_event" VALUES(11,1,0,1799144792702785,NULL,'{"engine":5,"at":1799144792702785,"by":"survey","owner":"ana","submitted":1799144792678000,"window_ends":1799231192678000,"id":"01a2e562e26688b88522fe16e4d74c7b","informs_customer":1,"source":"survey","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":8000,"score":2,"steps":[[0,0,0,0,"ana",1799144792678000],[1,0,0,1,"ana",1799144912678000],[2,0,1,4,"joe",1799231192678000]]}');
INSERT INTO "case_event" VALUES(11,2,3,1799144792735731,NULL,'{"engine":5,"at":1799144792735731,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":0,"resolve_by_policy":1799576792735731,"follow_ups":[[0,3,"ana",null,1799576792735731,1799547992735731,0]]}');
INSERT INTO "case_event" VALUES(11,3,6,1799144792749796,NULL,'{"engine":5,"at":1799144792749796,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"outcome":"lost","amount":3000}');
INSERT INTO "case_event" VALUES(11,4,17,1799144792804255,NULL,'{"engine":5,"at":1799144792804255,"by":"administrator"}');
INSERT INTO "case_event" VALUES(12,1,0,1799144792702785,NULL,'{"engine":5,"at":1799144792702785,"by":"survey","owner":"ana","submitted":1799144792679000,"window_ends":1799231192679000,"id":"01a2e562e267839cb728ba7d1d7b861e","informs_customer":1,"response":"r-12","source":"survey","customer":"c-12","account":8958630386664554,"territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":8000,"score":2,"steps":[[0,0,0,0,"ana",1799144792679000],[1,0,0,1,"ana",1799144912679000],[2,0,1,4,"joe",1799231192679000]]}');
INSERT INTO "case_event" VALUES(12,2,6,1799144792765259,NULL,'{"engine":5,"at":1799144792765259,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"is_told":1,"outcome":"duplicate"}');
INSERT INTO "case_event" VALUES(13,1,0,1799144792702785,NULL,'{"engine":5,"at":1799144792702785,"by":"survey","owner":"vera","submitted":1799144792681000,"window_ends":1799231192681000,"id":"01a2e562e2698a42879a99b96e857358","informs_customer":1,"response":"r-13","source":"survey","customer":"c-13","territory":"10115","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"vera",1799144792681000],[1,0,0,1,"vera",1799144912681000],[2,0,1,4,"joe",1799231192681000]]}');
INSERT INTO "case_event" VALUES(14,1,0,1799144792702785,NULL,'{"engine":5,"at":1799144792702785,"by":"survey","owner":"omar","submitted":1799144792682000,"window_ends":1799231192682000,"id":"01a2e562e26a8d54978549e93e8bd9eb","informs_customer":1,"response":"r-14","source":"survey","customer":"c-14","territory":"West","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"omar",1799144792682000],[1,0,0,1,"omar",1799144912682000],[2,0,1,4,"joe",1799231192682000]]}');
INSERT INTO "case_event" VALUES(14,2,15,1799144792785137,NULL,'{"engine":5,"at":1799144792785137,"by":"joe","door":"closedloopctl","caller":"root","note":"Urgent","tells":[[0,0,0,35,"omar",1799144792785137]]}');
INSERT INTO "case_event" VALUES(15,1,0,1799144792852447,NULL,'{"engine":5,"at":1799144792852447,"by":"survey","owner":"vera","submitted":1799144792833000,"window_ends":1799231192833000,"id":"01a2e562e3018c289ac81204aebd9046","informs_customer":1,"response":"r-15","source":"survey","customer":"c-15","territory":"10115","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"vera",1799144792833000],[1,0,0,1,"vera",1799144912833000],[2,0,1,4,"joe",1799231192833000]]}');
INSERT INTO "case_event" VALUES(15,2,25,1799144793758382,NULL,'{"engine":5,"at":1799144793758382,"by":"vera","door":"closedloopctl","caller":"root","note":"Sorry","channel":"sms","result":"written","paused_until":1799231193758382,"apart_until":1799231193758382,"retry":1799227592833000,"answers":1,"is_told":1,"steps":[[1,0,0,1,"vera",1799231193758382],[2,0,1,4,"joe",1799231193758382]]}');
INSERT INTO "case_event" VALUES(15,3,3,1799144793786963,NULL,'{"engine":5,"at":1799144793786963,"by":"vera","door":"customer-reply","channel":"sms","result":"customer-replied","answers":1,"worked":0,"resolve_by_policy":1799576793786963,"follow_ups":[[0,3,"vera",null,1799576793786963,1799547993786963,0]]}');
INSERT INTO "case_event" VALUES(15,4,15,1799144793786963,'customer 15 message 2 0 51a2afec','{"engine":5,"at":1799144793786963,"by":"customer","door":"customer","key":"customer 15 message 2 0 51a2afec","note":"The valve still drips","wants_answer":1,"tells":[[0,1,0,35,"vera",1799144793786963]],"follow_ups":[[4,5,"vera",null,1799231193786963,1799144913786963,0]]}');
INSERT INTO "case_event" VALUES(16,1,0,1799144792852447,NULL,'{"engine":5,"at":1799144792852447,"by":"survey","owner":"ana","submitted":1799144792835000,"window_ends":1799231192835000,"id":"01a2e562e3038b4cb0f9d5e7ded9277e","informs_customer":1,"response":"r-16","source":"survey","customer":"c-16","account":5231373227650459,"territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":950,"score":2,"steps":[[0,0,0,0,"ana",1799144792835000],[1,0,0,1,"ana",1799144912835000],[2,0,1,4,"joe",1799231192835000]]}');
INSERT INTO "case_event" VALUES(16,2,6,1799144793802068,NULL,'{"engine":5,"at":1799144793802068,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"is_told":1,"outcome":"lost"}');
INSERT INTO "case_event" VALUES(16,3,21,1799144793817643,NULL,'{"engine":5,"at":1799144793817643,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"outcome":"lost","amount":400}');
INSERT INTO "case_event" VALUES(17,1,0,1799144792852447,NULL,'{"engine":5,"at":1799144792852447,"by":"survey","owner":"ana","submitted":1799144792837000,"window_ends":1799231192837000,"id":"01a2e562e305886c8aba05d8b42a0573","informs_customer":1,"response":"r-17","source":"survey","customer":"c-17","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144792837000],[1,0,0,1,"ana",1799144912837000],[2,0,1,4,"joe",1799231192837000]]}');
INSERT INTO "case_event" VALUES(17,2,3,1799144793833781,NULL,'{"engine":5,"at":1799144793833781,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":0,"resolve_by_policy":1799576793833781,"follow_ups":[[0,3,"ana",null,1799576793833781,1799547993833781,0]]}');
INSERT INTO "case_event" VALUES(17,3,6,1799144793849579,NULL,'{"engine":5,"at":1799144793849579,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"outcome":"recovered"}');
INSERT INTO "case_event" VALUES(17,4,24,1799144793866807,NULL,'{"engine":5,"at":1799144793866807,"by":"ana","door":"closedloopctl","caller":"root","owner":"ana","submitted":1799144793866807,"window_ends":1799231193866807,"answers":1,"marked":1,"alert":1,"steps":[[1,0,0,1,"ana",1799144913866807],[2,0,1,4,"joe",1799231193866807]],"tells":[[0,0,0,7,"ana",1799144793866807],[0,0,1,34,"joe",1799144793866807]]}');
INSERT INTO "case_event" VALUES(18,1,0,1799144794832397,NULL,'{"engine":5,"at":1799144794832397,"by":"survey","owner":"ana","mode":2,"submitted":1796552794819000,"window_ends":1796639194819000,"id":"01a24ae422c38bc0bda4054a45733acf","response":"r-18","source":"survey","customer":"c-18","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"our_delay":2592000000000,"lacks_time":1,"steps":[]}');
CREATE TABLE cases ( number INTEGER PRIMARY KEY, id BLOB NOT NULL, source INTEGER NOT NULL, customer TEXT, territory TEXT, rule TEXT, policy INTEGER, opened_at INTEGER, state INTEGER NOT NULL, mode INTEGER NOT NULL, severity INTEGER NOT NULL, epoch INTEGER NOT NULL, sequence INTEGER NOT NULL, owner TEXT, owner_is_group INTEGER NOT NULL, submitted_at INTEGER, window_ends_at INTEGER, told_at INTEGER, paused_until INTEGER, attempts INTEGER NOT NULL, last_attempt_at INTEGER, last_attempt_result TEXT, last_attempt_channel TEXT, level INTEGER NOT NULL, responses INTEGER NOT NULL, first_contact_at INTEGER, contacted_at INTEGER, closed_at INTEGER, outcome TEXT, cause TEXT, is_held INTEGER NOT NULL, due_at INTEGER, steps TEXT, attempts_apart INTEGER NOT NULL DEFAULT 0, apart_until INTEGER, news_at INTEGER, follow_ups TEXT, ladder_at INTEGER, silence INTEGER NOT NULL DEFAULT 0, silenced_until INTEGER, is_drill INTEGER NOT NULL DEFAULT 0, account INTEGER NOT NULL DEFAULT 0, cover INTEGER NOT NULL DEFAULT 0, cover_of TEXT, forgotten_at INTEGER, unit TEXT, first_mode INTEGER NOT NULL DEFAULT 0, is_woken INTEGER NOT NULL DEFAULT 0, asked_at INTEGER, promised_at INTEGER, rep TEXT, rep_unit TEXT, department TEXT, value REAL, score REAL, amount REAL, our_delay INTEGER NOT NULL DEFAULT 0, is_told INTEGER NOT NULL DEFAULT 0, worked REAL, second_score REAL, second_at INTEGER, sampled_at INTEGER, confirmation INTEGER, recheck_at INTEGER NOT NULL DEFAULT 0, is_corrected INTEGER NOT NULL DEFAULT 0, lacks_time INTEGER NOT NULL DEFAULT 0, deadlines TEXT, has_tasks INTEGER NOT NULL DEFAULT 0, appointments INTEGER NOT NULL DEFAULT 0, retry_at INTEGER, unread_note INTEGER NOT NULL DEFAULT 0, informs_customer INTEGER NOT NULL DEFAULT 0, resolve_by_policy INTEGER, agreed_at INTEGER, agreed_until INTEGER, resolve_by INTEGER, customer_view INTEGER NOT NULL DEFAULT 0, customer_asked_at INTEGER, value_repeats INTEGER NOT NULL DEFAULT 0, resolutions TEXT, notice_from INTEGER, erasure_value REAL, erased_loss_at INTEGER, erased_loss_from INTEGER, erased_loss REAL, revenue_group INTEGER NOT NULL DEFAULT 0, is_history INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "cases" VALUES(1,X'01A2E562DC468972AE56D3DEDAB20181',1,'c-1','UKI','detractor',1,1799144791133980,2,0,1,1,2,'ana',0,1799144791110000,1799231191110000,NULL,NULL,0,NULL,NULL,NULL,0,1,1799144791167849,1799144791167849,NULL,NULL,NULL,0,1799547991167849,NULL,0,NULL,NULL,'[[0,3,"ana",null,1799576791167849,1799547991167849,0]]',NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144791110000,1799231191110000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,0.0,NULL,NULL,NULL,NULL,0,0,0,NULL,0,0,NULL,0,1,1799576791167849,NULL,NULL,1799576791167849,0,NULL,0,'[[2,-1,0,0,0,1799144791167849,1799576791167849,1799576791167849,0,0,0,0,"ana",null,null,null]]',NULL,NULL,NULL,NULL,NULL,1,0);
INSERT INTO "cases" VALUES(2,X'01A2E562DC4887229E9932574B7CDF8F',1,'c-2','UKI','detractor',1,1799144791133980,3,0,1,1,3,'ana',0,1799144791112000,1799231191112000,NULL,NULL,0,NULL,NULL,NULL,0,1,1799144791181807,1799144791181807,1799144791196048,'recovered','billing',0,NULL,NULL,0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144791112000,1799231191112000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,0.0,NULL,NULL,NULL,NULL,0,0,0,NULL,0,0,NULL,0,1,1799576791181807,NULL,NULL,1799576791181807,0,NULL,0,'[[2,0,0,0,0,1799144791181807,1799576791181807,1799576791181807,0,1799144791196048,0,0,"ana",null,null,null]]',NULL,NULL,NULL,NULL,NULL,2,0);
INSERT INTO "cases" VALUES(3,X'01A2E562DC498A128BFE2922E4E7D551',1,'c-3','UKI','detractor',1,1799144791133980,1,0,1,1,2,'ana',0,1799144791113000,1799231191113000,NULL,1799231191209984,1,1799144791209984,'voicemail','phone',0,1,NULL,NULL,NULL,NULL,NULL,0,1799231191209984,'[[1,0,0,1,"ana",1799231191209984],[2,0,1,4,"joe",1799231191209984]]',1,1799231191209984,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144791113000,1799231191113000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,0,1799227591113000,0,1,NULL,NULL,NULL,NULL,0,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,3,0);
INSERT INTO "cases" VALUES(4,X'01A2E562DC4B81039DA0D608CDC5D38E',1,'c-4','UKI','detractor',1,1799144791133980,1,0,1,2,2,'ben',0,1799144791115000,1799231191115000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1799144911115000,'[[1,0,0,1,"ben",1799144911115000],[2,0,1,4,"joe",1799231191115000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144791115000,1799231191115000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,0,0,'[[1799144791115000,1799231191115000,0,0,1799144791224549,2,0,"ben",null,null,null]]',0,0,NULL,0,1,NULL,NULL,NULL,NULL,0,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,4,0);
INSERT INTO "cases" VALUES(5,X'01A2E562DC4C861A961D71977D0AECD7',1,'c-5','UKI','detractor',1,1799144791133980,1,0,1,1,1,'ana',0,1799144791116000,1799231191116000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1799144911116000,'[[1,0,0,1,"ana",1799144911116000],[2,0,1,4,"joe",1799231191116000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144791116000,1799231191116000,NULL,NULL,NULL,NULL,2.0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,0,NULL,0,1,NULL,NULL,NULL,NULL,0,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,5,0);
INSERT INTO "cases" VALUES(6,X'01A2E562DC4D84239A7356FCBA6AAEFB',1,'c-6','UKI','detractor',1,1799144791133980,1,0,1,1,1,'ana',0,1799144791117000,1799231191117000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1799144911117000,'[[1,0,0,1,"ana",1799144911117000],[2,0,1,4,"joe",1799231191117000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144791117000,1799231191117000,NULL,NULL,NULL,NULL,2.0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,0,NULL,0,1,NULL,NULL,NULL,NULL,0,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,6,0);
INSERT INTO "cases" VALUES(7,X'01A2E562DCBE8F708D82895A7FFA3BEB',1,'c-7','UKI','detractor',1,1799144791261996,3,0,1,2,7,'ana',0,1799144792347280,1799231192347280,NULL,NULL,0,NULL,NULL,NULL,0,1,1799144792324904,1799144792362705,1799144792377265,'recovered','delivery',0,NULL,NULL,0,NULL,NULL,NULL,NULL,0,NULL,0,2666458829069364,0,NULL,NULL,NULL,0,0,1799144791230000,1799231191230000,NULL,NULL,NULL,12000.0,2.0,NULL,0,1,1.0,NULL,NULL,NULL,NULL,0,0,0,'[[1799144791230000,1799231191230000,1799144792324904,0,0,1,0,"ana",null,null,null],[1799144792347280,1799231192347280,1799144792362705,0,0,2,0,"ana",null,null,null,0]]',0,0,NULL,0,1,1799576792362705,NULL,NULL,1799576792362705,2,1799144792343328,0,'[[2,0,1,0,0,1799144792324904,1799576792324904,1799576792324904,0,1799144792338982,1799144792347280,1799144792347280,"ana",null,null,null],[5,0,2,0,0,1799144792362705,1799576792362705,1799576792362705,0,1799144792377265,1799144792386266,0,"ana",null,null,null]]',NULL,NULL,NULL,NULL,NULL,7,0);
INSERT INTO "cases" VALUES(8,X'01A2E562DCC0858F88963432782A7AB5',1,'c-8','UKI','detractor',1,1799144791261996,1,0,1,2,5,'ana',0,1799144792590894,1799231192590894,NULL,NULL,0,NULL,NULL,NULL,0,2,1799144792410679,NULL,NULL,NULL,NULL,0,1799144912590894,'[[1,0,0,1,"ana",1799144912590894],[2,0,1,4,"joe",1799231192590894]]',0,NULL,NULL,'[[3,2,"ana","Refund",1800181592398000,1800095192398000,0]]',1799144912590894,0,NULL,0,1800052095590639,0,NULL,NULL,NULL,0,0,1799144791232000,1799231191232000,NULL,NULL,NULL,3000.0,2.0,NULL,0,1,1.0,NULL,NULL,NULL,NULL,0,1,0,'[[1799144791232000,1799231191232000,1799144792410679,0,0,1,0,"ana",null,null,null],[1799144792590894,1799231192590894,0,0,0,2,0,"ana",null,null,null,null,true]]',1,0,NULL,0,1,NULL,NULL,NULL,NULL,0,NULL,0,'[[2,-1,0,0,0,1799144792410679,1799576792410679,1800181592398000,0,0,0,0,"ana",null,null,null]]',NULL,NULL,NULL,NULL,NULL,8,0);
INSERT INTO "cases" VALUES(9,X'01A2E562DCC28388BF453BAEE14EA3B7',1,'c-9','UKI','detractor',1,1799144791261996,3,0,1,1,3,'ana',0,1799144791234000,1799231191234000,NULL,NULL,0,NULL,NULL,NULL,0,1,1799144792456192,1799144792456192,1799144792472331,'lost',NULL,0,NULL,NULL,0,NULL,NULL,NULL,NULL,0,NULL,0,2666458829069364,0,NULL,NULL,NULL,0,0,1799144791234000,1799231191234000,NULL,NULL,NULL,12000.0,2.0,5000.0,0,1,1.0,NULL,NULL,NULL,NULL,0,0,0,NULL,0,0,NULL,0,1,1799576792456192,NULL,NULL,1799576792456192,0,NULL,0,'[[2,2,0,0,0,1799144792456192,1799576792456192,1799576792456192,0,1799144792472331,0,0,"ana",null,null,null]]',NULL,NULL,NULL,NULL,NULL,7,0);
INSERT INTO "cases" VALUES(10,X'01A2E562E1D3812685E276B1F9FF639C',3,'+442055500110','UKI','staff-entry',1,1799144792531095,2,0,1,1,5,'ana',0,1799144792531095,1799231192531095,NULL,1799403992643761,1,1799144792659747,'written','sms',0,1,1799144792666928,1799144792666928,NULL,NULL,NULL,0,1799144912666928,NULL,0,NULL,NULL,'[[2,0,"ana",null,1799317592643761,1799319392643761,0,true],[0,3,"ana",null,1799576792666928,1799547992666928,0],[5,5,"ana",null,1799231192666928,1799144912666928,0]]',NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144792531095,1799231192531095,NULL,NULL,NULL,NULL,NULL,NULL,0,1,0.0,NULL,NULL,NULL,NULL,0,0,0,'[[1799144792531095,1799231192531095,1799144792643812,0,0,1,0,"ana",null,null,null,0]]',1,1,NULL,5,1,1799576792666928,1799144792643812,NULL,1799576792666928,0,NULL,0,'[[4,-1,0,0,0,1799144792666928,1799576792666928,1799576792666928,0,0,0,0,"ana",null,null,null]]',NULL,NULL,NULL,NULL,NULL,10,0);
INSERT INTO "cases" VALUES(11,X'01A2E562E26688B88522FE16E4D74C7B',1,NULL,'UKI','detractor',1,1799144792702785,3,0,1,1,4,'ana',0,1799144792678000,1799231192678000,NULL,NULL,0,NULL,NULL,NULL,0,1,1799144792735731,1799144792735731,1799144792749796,'lost',NULL,0,NULL,NULL,0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,1799144792804255,NULL,0,0,1799144792678000,1799231192678000,NULL,NULL,NULL,8000.0,2.0,3000.0,0,1,0.0,NULL,NULL,NULL,NULL,0,0,0,NULL,0,0,NULL,0,1,1799576792735731,NULL,NULL,1799576792735731,0,NULL,0,'[[2,2,0,0,0,1799144792735731,1799576792735731,1799576792735731,0,1799144792749796,0,0,"ana",null,null,null]]',NULL,NULL,NULL,NULL,NULL,11,0);
INSERT INTO "cases" VALUES(12,X'01A2E562E267839CB728BA7D1D7B861E',1,'c-12','UKI','detractor',1,1799144792702785,3,0,1,1,2,'ana',0,1799144792679000,1799231192679000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,1799144792765259,'duplicate',NULL,0,NULL,NULL,0,NULL,NULL,NULL,NULL,0,NULL,0,8958630386664554,0,NULL,NULL,NULL,0,0,1799144792679000,1799231192679000,NULL,NULL,NULL,8000.0,2.0,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,0,NULL,0,1,NULL,NULL,NULL,NULL,0,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,11,0);
INSERT INTO "cases" VALUES(13,X'01A2E562E2698A42879A99B96E857358',1,'c-13','10115','detractor',1,1799144792702785,1,0,1,1,1,'vera',0,1799144792681000,1799231192681000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1799144912681000,'[[1,0,0,1,"vera",1799144912681000],[2,0,1,4,"joe",1799231192681000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144792681000,1799231192681000,NULL,NULL,NULL,NULL,2.0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,0,NULL,0,1,NULL,NULL,NULL,NULL,0,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,13,0);
INSERT INTO "cases" VALUES(14,X'01A2E562E26A8D54978549E93E8BD9EB',1,'c-14','West','detractor',1,1799144792702785,1,0,1,1,2,'omar',0,1799144792682000,1799231192682000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,1799144912682000,'[[1,0,0,1,"omar",1799144912682000],[2,0,1,4,"joe",1799231192682000]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144792682000,1799231192682000,NULL,NULL,NULL,NULL,2.0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,0,NULL,2,1,NULL,NULL,NULL,NULL,0,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,14,0);
INSERT INTO "cases" VALUES(15,X'01A2E562E3018C289AC81204AEBD9046',1,'c-15','10115','detractor',1,1799144792852447,2,0,1,1,4,'vera',0,1799144792833000,1799231192833000,NULL,1799231193758382,1,1799144793758382,'written','sms',0,1,1799144793786963,1799144793786963,NULL,NULL,NULL,0,1799144913786963,NULL,0,NULL,NULL,'[[0,3,"vera",null,1799576793786963,1799547993786963,0],[4,5,"vera",null,1799231193786963,1799144913786963,0]]',NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144792833000,1799231192833000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,0.0,NULL,NULL,NULL,NULL,0,0,0,NULL,1,0,NULL,4,1,1799576793786963,NULL,NULL,1799576793786963,0,NULL,0,'[[3,-1,0,0,0,1799144793786963,1799576793786963,1799576793786963,0,0,0,0,"vera",null,null,null]]',NULL,NULL,NULL,NULL,NULL,15,0);
INSERT INTO "cases" VALUES(16,X'01A2E562E3038B4CB0F9D5E7DED9277E',1,'c-16','UKI','detractor',1,1799144792852447,3,0,1,1,3,'ana',0,1799144792835000,1799231192835000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,1799144793802068,'lost',NULL,0,NULL,NULL,0,NULL,NULL,NULL,NULL,0,NULL,0,5231373227650459,0,NULL,NULL,NULL,0,0,1799144792835000,1799231192835000,NULL,NULL,NULL,950.0,2.0,400.0,0,1,NULL,NULL,NULL,NULL,NULL,0,0,0,'[[1799144792835000,1799231192835000,0,0,0,1,1,"ana",null,null,null]]',0,0,NULL,0,1,NULL,NULL,NULL,NULL,0,NULL,0,'[[2,2,0,0,0,1799144793802068,0,0,0,1799144793802068,0,0,"ana",null,null,null]]',NULL,NULL,NULL,NULL,NULL,16,0);
INSERT INTO "cases" VALUES(17,X'01A2E562E305886C8ABA05D8B42A0573',1,'c-17','UKI','detractor',1,1799144792852447,1,0,1,2,4,'ana',0,1799144793866807,1799231193866807,NULL,NULL,0,NULL,NULL,NULL,0,1,1799144793833781,NULL,NULL,NULL,NULL,0,1799144913866807,'[[1,0,0,1,"ana",1799144913866807],[2,0,1,4,"joe",1799231193866807]]',0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,0,0,1799144792837000,1799231192837000,NULL,NULL,NULL,NULL,2.0,NULL,0,1,0.0,NULL,NULL,NULL,NULL,0,0,0,'[[1799144792837000,1799231192837000,1799144793833781,0,0,1,0,"ana",null,null,null],[1799144793866807,1799231193866807,0,0,0,2,0,"ana",null,null,null]]',0,0,NULL,0,1,NULL,NULL,NULL,NULL,1,NULL,0,'[[2,0,1,0,0,1799144793833781,1799576793833781,1799576793833781,0,1799144793849579,1799144793866807,1799144793866807,"ana",null,null,null]]',NULL,NULL,NULL,NULL,NULL,17,0);
INSERT INTO "cases" VALUES(18,X'01A24AE422C38BC0BDA4054A45733ACF',1,'c-18','UKI','detractor',1,1799144794832397,1,2,1,1,1,'ana',0,1796552794819000,1796639194819000,NULL,NULL,0,NULL,NULL,NULL,0,1,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,NULL,NULL,0,NULL,0,0,0,NULL,NULL,NULL,2,0,1796552794819000,1796639194819000,NULL,NULL,NULL,NULL,2.0,NULL,2592000000000,0,NULL,NULL,NULL,NULL,NULL,0,0,1,NULL,0,0,NULL,0,0,NULL,NULL,NULL,NULL,0,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,18,1);
CREATE TABLE channel_state ( name TEXT PRIMARY KEY, failing_since INTEGER, again_at INTEGER, detail TEXT) WITHOUT ROWID, STRICT;
INSERT INTO "channel_state" VALUES('busy',1799144792706394,1799144942706394,'HTTP 429, retry after 150 s');
CREATE TABLE counted_ids ( position INTEGER PRIMARY KEY, entries BLOB NOT NULL) STRICT;
INSERT INTO "counted_ids" VALUES(6,X'B1FBC9F858385582D10E0A7BED2E43EEA144B1B33B35A9A581AA91C819781FBFE1E82BF3C9A33BCFB16AEF94C2C4FE9C');
INSERT INTO "counted_ids" VALUES(9,X'F14AC5533F2D7C279130946C71D257C921AC8AE671D8EBF9');
INSERT INTO "counted_ids" VALUES(13,X'21DC1858BF9EFAE38103AEC8AAF25365A15A35C813541EEB311CB999A8F7770D');
INSERT INTO "counted_ids" VALUES(16,X'91430CB850DD6C2D2145D7FF0E34DEE8C181ACBB6D99D32A');
INSERT INTO "counted_ids" VALUES(17,X'11643D5B1860218C');
CREATE TABLE customer_log ( number INTEGER PRIMARY KEY, address TEXT NOT NULL, kind INTEGER NOT NULL, at INTEGER NOT NULL, case_number INTEGER NOT NULL, delivery INTEGER NOT NULL, text TEXT) STRICT;
INSERT INTO "customer_log" VALUES(1,'cb517372a2b86c11',1,1799144792266522,7,24,'We have received your feedback
Thank you for your feedback. Ana Lima will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO "customer_log" VALUES(2,'38e04d296976b7d8',1,1799144792292689,8,27,'We have received your feedback
Thank you for your feedback. Ana Lima will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO "customer_log" VALUES(3,'769f64ef96debd7b',1,1799144792292689,9,30,'We have received your feedback
Thank you for your feedback. Ana Lima will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO "customer_log" VALUES(4,'cb517372a2b86c11',0,1799144792338982,7,32,'Have we resolved your problem?
Ana Lima has followed up on the feedback you sent on 5 Jan 2027.
Please let us know whether your problem has been resolved. If it hasn''t, we''ll contact you again.
Boilers Ltd');
INSERT INTO "customer_log" VALUES(5,'cb517372a2b86c11',0,1799144792377265,7,35,'Have we resolved your problem?
Ana Lima has followed up on the feedback you sent on 5 Jan 2027.
Please let us know whether your problem has been resolved. If it hasn''t, we''ll contact you again.
Boilers Ltd');
INSERT INTO "customer_log" VALUES(6,'f0700b3b5a0e8fbb',1,1799144792562860,10,41,'We have received your feedback
Thank you for your feedback. Ana Lima will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO "customer_log" VALUES(7,'df35455e571de693',1,1799144792608540,8,44,'We have received your feedback
Thank you for your feedback. Ana Lima will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO "customer_log" VALUES(8,'f0700b3b5a0e8fbb',0,1799144792643812,10,45,'Your appointment with us
Your appointment with Ana Lima is confirmed for:
Thu 7 Jan 2027 11:26 (Europe/Berlin)
Boilers Ltd');
INSERT INTO "customer_log" VALUES(9,'f0700b3b5a0e8fbb',0,1799144792659747,10,46,'A message from Ana Lima about your feedback
Sorry
Boilers Ltd');
INSERT INTO "customer_log" VALUES(10,'3eb0ddcd425003b7',1,1799144793734988,15,67,'We have received your feedback
Thank you for your feedback. Vera Holm will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO "customer_log" VALUES(11,'3eb0ddcd425003b7',0,1799144793758382,15,75,'A message from Vera Holm about your feedback
Sorry
Boilers Ltd');
CREATE TABLE dead_letter ( number INTEGER PRIMARY KEY, topic TEXT NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, record_at INTEGER, reason TEXT NOT NULL, key BLOB, value BLOB, headers TEXT, recorded_at INTEGER, state INTEGER NOT NULL, bytes INTEGER NOT NULL, log INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "dead_letter" VALUES(1,'responses',0,0,1799144791128000,'not JSON',NULL,X'6E6F74204A534F4E','[]',1799144791133980,0,10,0);
CREATE TABLE delivery ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, epoch INTEGER NOT NULL, rung INTEGER NOT NULL, occurrence INTEGER NOT NULL, sequence INTEGER NOT NULL, recipient TEXT NOT NULL, channel TEXT NOT NULL, why INTEGER NOT NULL, message INTEGER NOT NULL, state INTEGER NOT NULL, due_at INTEGER, next_at INTEGER, first_tried_at INTEGER, ended_at INTEGER, attempts INTEGER NOT NULL, code INTEGER NOT NULL, detail TEXT, late INTEGER NOT NULL, fell_over INTEGER NOT NULL, note TEXT, language TEXT, receipt TEXT, changes TEXT, instead_of TEXT, hold INTEGER NOT NULL DEFAULT 0, list INTEGER NOT NULL DEFAULT 0, rank INTEGER NOT NULL DEFAULT 0, obstacle INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "delivery" VALUES(1,1,1,0,0,1,'ana','hook',0,0,1,1799144791110000,NULL,1799144791139168,1799144791139168,1,200,'HTTP 200',23980,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(2,1,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144791133980,NULL,NULL,1799144792140314,0,0,'not sent: the case has changed',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(3,1,0,-4,1,2,'channel:crm','crm',8,45,1,1799144791167849,NULL,1799144791181807,1799144791181807,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(4,2,1,0,0,1,'ana','hook',0,0,1,1799144791112000,NULL,1799144791165692,1799144791165692,1,200,'HTTP 200',21980,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(5,2,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144791133980,NULL,NULL,1799144792166777,0,0,'not sent: the case has changed',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(6,2,0,-4,2,3,'channel:crm','crm',8,45,1,1799144791196048,NULL,1799144791224549,1799144791224549,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(7,3,1,0,0,1,'ana','hook',0,0,1,1799144791113000,NULL,1799144791165692,1799144791165692,1,200,'HTTP 200',20980,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(8,3,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144791133980,NULL,NULL,1799144792166777,0,0,'not sent: the case has changed',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(9,3,0,-4,1,2,'channel:crm','crm',8,45,1,1799144791209984,NULL,1799144791224549,1799144791224549,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(10,4,1,0,0,1,'ana','hook',0,0,1,1799144791115000,NULL,1799144791165692,1799144791165692,1,200,'HTTP 200',18980,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(11,4,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144791133980,NULL,NULL,1799144792255742,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(12,4,0,-4,1,2,'channel:crm','crm',8,45,1,1799144791224549,NULL,1799144791254559,1799144791254559,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(13,5,1,0,0,1,'ana','hook',0,0,1,1799144791116000,NULL,1799144791165692,1799144791165692,1,200,'HTTP 200',17980,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(14,5,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144791133980,NULL,NULL,1799144792166777,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(15,5,0,-4,0,1,'channel:crm','crm',8,45,1,1799144791133980,NULL,1799144791139168,1799144791139168,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(16,6,1,0,0,1,'ana','hook',0,0,1,1799144791117000,NULL,1799144791165692,1799144791165692,1,200,'HTTP 200',16980,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(17,6,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144791133980,NULL,NULL,1799144792166777,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(18,6,0,-4,0,1,'channel:crm','crm',8,45,1,1799144791133980,NULL,1799144791165692,1799144791165692,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(19,2,1,-268435496,3,3,'customer','sms:customers',10,40,3,1799144791196048,NULL,NULL,1799144792197128,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(20,3,1,-268435494,0,2,'customer','sms:customers',10,38,3,1799144791209984,NULL,NULL,1799144792211042,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(21,4,2,-2,1,2,'ana','hook',0,8,1,1799144791224549,NULL,1799144791254559,1799144791254559,1,200,'HTTP 200',0,0,'Ben Okoye',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(22,4,2,0,0,2,'ben','chat',0,0,1,1799144791224549,NULL,1799144791254559,1799144791254559,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(23,7,1,0,0,1,'ana','hook',0,0,1,1799144791230000,NULL,1799144791265463,1799144791265463,1,200,'HTTP 200',31996,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(24,7,1,-268435493,0,1,'customer','sms:customers',10,37,1,1799144791261996,NULL,1799144792292689,1799144792292689,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(25,7,0,-4,6,7,'channel:crm','crm',8,45,1,1799144792386266,NULL,1799144792393160,1799144792393160,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(26,8,1,0,0,1,'ana','hook',0,0,1,1799144791232000,NULL,1799144791290531,1799144791290531,1,200,'HTTP 200',29996,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(27,8,1,-268435493,0,1,'customer','sms:customers',10,37,1,1799144791261996,NULL,1799144792294442,1799144792294442,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(28,8,0,-4,4,5,'channel:crm','crm',8,45,1,1799144792590894,NULL,1799144792608540,1799144792608540,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(29,9,1,0,0,1,'ana','hook',0,0,1,1799144791234000,NULL,1799144791290531,1799144791290531,1,200,'HTTP 200',27996,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(30,9,1,-268435493,0,1,'customer','sms:customers',10,37,1,1799144791261996,NULL,1799144792321350,1799144792321350,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(31,9,0,-4,2,3,'channel:crm','crm',8,45,1,1799144792472331,NULL,1799144792515189,1799144792515189,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(32,7,1,-268435496,3,3,'customer','sms:customers',10,40,1,1799144792338982,NULL,1799144792343328,1799144792343328,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(33,7,2,-4,0,4,'ana','hook',0,7,1,1799144792347280,NULL,1799144792362705,1799144792362705,1,200,'HTTP 200',0,0,'Der Kunde sagt, dass es nicht gelöst ist: “Round 1”',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(34,7,2,-4,0,4,'joe','hook',1,34,1,1799144792347280,NULL,1799144792362705,1799144792362705,1,200,'HTTP 200',0,0,'The customer says the problem is not resolved: “Round 1”',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(35,7,2,-268435496,6,6,'customer','sms:customers',10,40,1,1799144792377265,NULL,1799144792382499,1799144792382499,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(36,7,2,-7,0,7,'ana','hook',0,35,1,1799144792386266,NULL,1799144792393160,1799144792393160,1,200,'HTTP 200',0,0,'Der Kunde bestätigt, dass es gelöst ist: “Round 2”',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(37,9,1,-3,37,3,'joe','hook',1,47,1,1799144792472331,NULL,1799144792490533,1799144792490533,1,200,'HTTP 200',0,0,'Closed by Ana Lima. Revenue lost: €5,000.',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(38,9,1,-3,38,3,'joe','hook',1,48,0,1799144792472331,NULL,NULL,NULL,0,0,NULL,0,0,'Closed by Ana Lima. Revenue lost: €5,000.',NULL,NULL,NULL,NULL,4,39,-3472798680207486606,0);
INSERT INTO "delivery" VALUES(39,0,1,-1,39,3,'joe','hook',1,25,0,1799222400000000,1799222400000000,NULL,NULL,0,0,NULL,0,0,'summary',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(40,10,1,0,0,1,'ana','hook',0,0,1,1799144792531095,NULL,1799144792562860,1799144792562860,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(41,10,1,-268435493,0,1,'customer','sms:customers',10,37,1,1799144792531095,NULL,1799144792589953,1799144792589953,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(42,10,0,-4,4,5,'channel:crm','crm',8,45,1,1799144792666928,NULL,1799144792669586,1799144792669586,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(43,8,2,0,0,5,'ana','hook',0,0,1,1799144792590894,NULL,1799144792608540,1799144792608540,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(44,8,2,-268435493,0,5,'customer','sms:customers',10,37,1,1799144792590894,NULL,1799144792620099,1799144792620099,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(45,10,1,-268435495,2,2,'customer','sms:customers',10,39,1,1799144792643812,NULL,1799144792659747,1799144792659747,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(46,10,1,-268435499,3,3,'customer','sms:customers',10,43,1,1799144792659747,NULL,1799144792663589,1799144792663589,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(47,10,1,-5,1,5,'ana','hook',0,35,1,1799144792666928,NULL,1799144792669586,1799144792669586,1,200,'HTTP 200',0,0,'Der Kunde schreibt: “Please bring the invoice”',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(48,0,0,-1,48,0,'ana','hook',0,46,0,1799144792702785,NULL,NULL,NULL,0,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,4,49,0,0);
INSERT INTO "delivery" VALUES(49,0,1,-1,49,0,'ana','hook',0,25,0,1799218800000000,1799218800000000,NULL,NULL,0,0,NULL,0,0,'summary',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(50,11,1,0,0,1,'ana','hook',0,0,1,1799144792678000,NULL,1799144792706448,1799144792706448,1,200,NULL,24785,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(51,11,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144792702785,NULL,NULL,1799144792702785,0,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(52,11,0,-4,3,4,'channel:crm','crm',8,45,1,1799144792804255,NULL,1799144792825348,1799144792825348,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(53,12,1,0,0,1,'ana','hook',0,0,1,1799144792679000,NULL,1799144792734753,1799144792734753,1,200,'HTTP 200',23785,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(54,12,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144792702785,NULL,NULL,1799144792702785,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(55,12,0,-4,1,2,'channel:crm','crm',8,45,1,1799144792765259,NULL,1799144792785137,1799144792785137,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(56,13,1,0,0,1,'vera','team',0,0,1,1799144792681000,NULL,1799144792706448,1799144792706448,1,200,'HTTP 200',21785,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(57,13,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144792702785,NULL,NULL,1799144792702785,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(58,13,0,-4,0,1,'channel:crm','crm',8,45,1,1799144792702785,NULL,1799144792706448,1799144792706448,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(59,14,1,0,0,1,'omar','busy',0,0,0,1799144792682000,1799144942706448,1799144792706448,NULL,1,429,'HTTP 429, retry after 150 s',20785,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(60,14,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144792702785,NULL,NULL,1799144792702785,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(61,14,0,-4,1,2,'channel:crm','crm',8,45,1,1799144792785137,NULL,1799144792789216,1799144792789216,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(62,11,1,-3,62,3,'joe','hook',1,47,1,1799144792749796,NULL,1799144792765259,1799144792765259,1,200,NULL,0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(63,11,1,-3,63,3,'joe','hook',1,48,3,1799144792749796,NULL,NULL,1799144792804255,0,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,4,39,-3472222536114531982,0);
INSERT INTO "delivery" VALUES(64,12,1,-2,64,2,'joe','hook',1,48,0,1799144792765259,NULL,NULL,NULL,0,0,NULL,0,0,'Closed by Ana Lima without contacting the customer.',NULL,NULL,NULL,NULL,4,39,-3472222536114531982,0);
INSERT INTO "delivery" VALUES(65,14,1,-2,0,2,'omar','busy',0,35,0,1799144792785137,1799144942706394,1799144792785137,NULL,0,0,'not tried yet: the channel is failing',0,0,'Joe Marsh wrote: Urgent',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(66,15,1,0,0,1,'vera','team',0,0,1,1799144792833000,NULL,1799144793734988,1799144793734988,1,200,'HTTP 200',19447,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(67,15,1,-268435493,0,1,'customer','sms:customers',10,37,1,1799144792852447,NULL,1799144793758382,1799144793758382,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(68,15,0,-4,3,4,'channel:crm','crm',8,45,1,1799144793786963,NULL,1799144793789338,1799144793789338,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(69,16,1,0,0,1,'ana','hook',0,0,1,1799144792835000,NULL,1799144792855985,1799144792855985,1,200,'HTTP 200',17447,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(70,16,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144792852447,NULL,NULL,1799144792852447,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(71,16,0,-4,2,3,'channel:crm','crm',8,45,1,1799144793817643,NULL,1799144793821212,1799144793821212,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(72,17,1,0,0,1,'ana','hook',0,0,1,1799144792837000,NULL,1799144792857277,1799144792857277,1,200,'HTTP 200',15447,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(73,17,1,-268435493,0,1,'customer','sms:customers',10,37,3,1799144792852447,NULL,NULL,1799144792852447,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(74,17,0,-4,3,4,'channel:crm','crm',8,45,1,1799144793866807,NULL,1799144793870876,1799144793870876,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(75,15,1,-268435499,2,2,'customer','sms:customers',10,43,1,1799144793758382,NULL,1799144793783664,1799144793783664,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(76,15,1,-4,1,4,'vera','team',0,35,1,1799144793786963,NULL,1799144794764037,1799144794764037,1,200,'HTTP 200',0,0,'The customer wrote: “The valve still drips”',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(77,16,1,-2,77,2,'joe','hook',1,47,1,1799144793802068,NULL,1799144793808519,1799144793808519,1,200,'HTTP 200',0,0,'Closed by Ana Lima without contacting the customer.',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(78,16,1,-2,78,2,'joe','hook',1,48,0,1799144793802068,NULL,NULL,NULL,0,0,NULL,0,0,'Closed by Ana Lima without contacting the customer.',NULL,NULL,NULL,NULL,4,39,-3468734885231226510,0);
INSERT INTO "delivery" VALUES(79,16,1,-3,79,3,'joe','hook',1,48,0,1799144793817643,NULL,NULL,NULL,0,0,NULL,0,0,'Corrected by Ana Lima. Revenue lost: €400.',NULL,NULL,NULL,NULL,4,39,-3468734885231226510,0);
INSERT INTO "delivery" VALUES(80,17,1,-268435496,3,3,'customer','sms:customers',10,40,3,1799144793849579,NULL,NULL,1799144793849579,0,0,'not sent: there is no valid phone number',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,1);
INSERT INTO "delivery" VALUES(81,17,2,-4,0,4,'ana','hook',0,7,1,1799144793866807,NULL,1799144793870876,1799144793870876,1,200,'HTTP 200',0,0,'Der Kunde hat Ana Lima gesagt, dass es nicht gelöst ist.',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(82,17,2,-4,0,4,'joe','hook',1,34,1,1799144793866807,NULL,1799144793870876,1799144793870876,1,200,'HTTP 200',0,0,'The customer told Ana Lima that the problem is not resolved.',NULL,NULL,NULL,NULL,0,0,0,0);
INSERT INTO "delivery" VALUES(83,18,1,-1,0,1,'joe','hook',9,11,0,1799144794832397,NULL,NULL,NULL,0,0,NULL,0,0,NULL,NULL,NULL,NULL,NULL,4,39,-2305843009183749966,0);
INSERT INTO "delivery" VALUES(84,18,0,-4,0,1,'channel:crm','crm',8,45,1,1799144794832397,NULL,1799144794856905,1799144794856905,1,200,'HTTP 200',0,0,NULL,NULL,NULL,NULL,NULL,0,0,0,0);
CREATE TABLE digest ( number INTEGER PRIMARY KEY, reader TEXT NOT NULL, kind INTEGER NOT NULL, end_day INTEGER NOT NULL, is_asked_for INTEGER NOT NULL, due_at INTEGER NOT NULL, rating INTEGER NOT NULL) STRICT;
CREATE TABLE discarded (mark TEXT PRIMARY KEY, record_at INTEGER NOT NULL) WITHOUT ROWID, STRICT;
CREATE TABLE discontinuity ( number INTEGER PRIMARY KEY, kind INTEGER NOT NULL, at INTEGER NOT NULL, since INTEGER, topic TEXT) STRICT;
CREATE TABLE drill ( number INTEGER PRIMARY KEY, began_at INTEGER NOT NULL, read_at INTEGER, told_at INTEGER, ends_at INTEGER NOT NULL, case_number INTEGER NOT NULL, fault TEXT, is_over INTEGER NOT NULL) STRICT;
CREATE TABLE figure ( one INTEGER PRIMARY KEY CHECK (one = 1), cases_open INTEGER NOT NULL, cases_contacted INTEGER NOT NULL, cases_closed INTEGER NOT NULL, deliveries_pending INTEGER NOT NULL, deliveries_failed INTEGER NOT NULL, dead_letters INTEGER NOT NULL, dead_letter_bytes INTEGER NOT NULL, overdue INTEGER NOT NULL, overdue_at INTEGER) STRICT;
INSERT INTO "figure" VALUES(1,9,3,6,10,0,1,10,0,1799144794715047);
CREATE TABLE followed ( unit TEXT NOT NULL, day INTEGER NOT NULL, case_number INTEGER NOT NULL, mode INTEGER NOT NULL, source INTEGER NOT NULL, asked_at INTEGER NOT NULL, promised_at INTEGER NOT NULL, ends_at INTEGER, value REAL, reached_at INTEGER, second_score REAL, second_at INTEGER, kept REAL, minutes INTEGER NOT NULL, untimed INTEGER NOT NULL, PRIMARY KEY (unit, day, case_number)) WITHOUT ROWID, STRICT;
CREATE TABLE forgetting ( one INTEGER PRIMARY KEY CHECK (one = 1), last_case INTEGER NOT NULL, last_letter INTEGER NOT NULL, round_at INTEGER, asked_at INTEGER) STRICT;
INSERT INTO "forgetting" VALUES(1,0,0,NULL,1799144792803387);
CREATE TABLE forgotten (mark TEXT PRIMARY KEY, at INTEGER NOT NULL) WITHOUT ROWID, STRICT;
INSERT INTO "forgotten" VALUES('erased-ef967f5e2fa3c2d3f52ba84742e8dfc9',1799144792803387);
INSERT INTO "forgotten" VALUES('erased-f4511eea4f65ed683fcb90476af96283',1799144792803387);
CREATE TABLE funnel ( hour INTEGER NOT NULL, stage TEXT NOT NULL, count INTEGER NOT NULL, PRIMARY KEY (hour, stage)) WITHOUT ROWID, STRICT;
INSERT INTO "funnel" VALUES(499762,'delivered',29);
INSERT INTO "funnel" VALUES(499762,'flagged',17);
INSERT INTO "funnel" VALUES(499762,'opened',16);
INSERT INTO "funnel" VALUES(499762,'too_old',1);
INSERT INTO "funnel" VALUES(499762,'unclassified',1);
INSERT INTO "funnel" VALUES(499762,'unreadable',1);
CREATE TABLE gate ( recipient TEXT NOT NULL, channel TEXT NOT NULL, kind INTEGER NOT NULL, passed_at INTEGER, list INTEGER NOT NULL, PRIMARY KEY (recipient, channel, kind)) WITHOUT ROWID, STRICT;
INSERT INTO "gate" VALUES('ana','hook',7,NULL,49);
INSERT INTO "gate" VALUES('joe','hook',7,NULL,39);
CREATE TABLE improvement ( number INTEGER PRIMARY KEY, version INTEGER NOT NULL, state INTEGER NOT NULL, title TEXT NOT NULL, owner TEXT NOT NULL, department TEXT, notes TEXT, cause TEXT, topic TEXT, unit TEXT, due_day INTEGER NOT NULL, done_day INTEGER NOT NULL, created_by TEXT, created_at INTEGER NOT NULL, closed_at INTEGER, remind_at INTEGER) STRICT;
CREATE TABLE instance ( id INTEGER PRIMARY KEY, seat INTEGER NOT NULL, name TEXT NOT NULL, version TEXT NOT NULL, config TEXT, state TEXT, started_at INTEGER NOT NULL, seen_at INTEGER NOT NULL, expires_at INTEGER NOT NULL, heard INTEGER NOT NULL) STRICT;
CREATE TABLE kafka_attempt ( topic TEXT NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, deaths INTEGER NOT NULL, PRIMARY KEY (topic, partition, record_offset)) WITHOUT ROWID, STRICT;
CREATE TABLE kafka_event ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, sequence INTEGER NOT NULL, type TEXT NOT NULL) STRICT;
CREATE TABLE kafka_gap ( number INTEGER PRIMARY KEY, topic TEXT NOT NULL, partition INTEGER NOT NULL, from_offset INTEGER NOT NULL, to_offset INTEGER NOT NULL, why INTEGER NOT NULL, found_at INTEGER) STRICT;
CREATE TABLE kafka_offset ( topic TEXT NOT NULL, partition INTEGER NOT NULL, next_offset INTEGER NOT NULL, generation INTEGER NOT NULL, anchor_offset INTEGER NOT NULL, anchor_at INTEGER, anchor_hash INTEGER NOT NULL, log INTEGER NOT NULL DEFAULT 0, run_from INTEGER NOT NULL DEFAULT 0, counted_from INTEGER NOT NULL DEFAULT 0, counted_until INTEGER NOT NULL DEFAULT 0, PRIMARY KEY (topic, partition)) WITHOUT ROWID, STRICT;
INSERT INTO "kafka_offset" VALUES('responses',0,19,0,18,1799144794828000,-2894863012889169597,0,0,0,0);
CREATE TABLE lease ( name TEXT PRIMARY KEY, instance INTEGER NOT NULL) WITHOUT ROWID, STRICT;
CREATE TABLE meta (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID, STRICT;
INSERT INTO "meta" VALUES('calendars','8627498199627768581 7014683829651283273 2014337193257174405 1998740242407630071 4899239400404246153 8109169360201490435 5968389681495633473 ');
INSERT INTO "meta" VALUES('clock','1799144791058067 251194382 2806417411');
INSERT INTO "meta" VALUES('configured_at responses','1799144791006268');
INSERT INTO "meta" VALUES('customer_health','{"faults":[{"since":0,"detail":null,"came_back":false,"domain":0,"accepted":0,"witness":0,"over_at":0},{"since":0,"detail":null,"came_back":false,"domain":0,"accepted":0,"witness":0,"over_at":0}],"cases":[9,7,8,10,15]}');
INSERT INTO "meta" VALUES('downtime_from','0');
INSERT INTO "meta" VALUES('installation','bdf18a0166d02821');
INSERT INTO "meta" VALUES('kafka_cluster','c7n5pdsZTJKi2An9EWZjjg');
INSERT INTO "meta" VALUES('known people','[{"key":"ana","id":"ana","name":"Ana Lima","email":"ana@example.com","manager":"joe","director":"joe","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Ana Lima","email":"ana@example.com","channels":"hook","phone":"","time_zone":"Europe/Berlin","hours":"","language":"de","manager":"joe","director":"joe","delegate":"ben","unit":"","from":"","until":""}},{"key":"ben","id":"ben","name":"Ben Okoye","email":"ben@example.com","manager":"joe","director":"joe","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Ben Okoye","email":"ben@example.com","channels":"chat","phone":"+44 20 5550 0199","time_zone":"Europe/London","hours":"","language":"de","manager":"joe","director":"joe","delegate":"ana","unit":"","from":"","until":""}},{"key":"clerk","id":"clerk","name":"Nora Vik","email":"nora@example.com","manager":"joe","director":"ines","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":["clerk:former"],"row":{"name":"Nora Vik","email":"nora@example.com","channels":"hook","phone":"","time_zone":"Europe/London","hours":"","language":"en","manager":"joe","director":"ines","delegate":"","unit":"","from":"","until":""}},{"key":"ines","id":"ines","name":"Ines Roth","email":"ines@example.com","manager":null,"director":null,"first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Ines Roth","email":"ines@example.com","channels":"hook","phone":"","time_zone":"Europe/London","hours":"","language":"en","manager":"","director":"","delegate":"joe","unit":"","from":"","until":""}},{"key":"joe","id":"joe","name":"Joe Marsh","email":"joe@example.com","manager":"ines","director":"ines","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Joe Marsh","email":"joe@example.com","channels":"hook","phone":"","time_zone":"Europe/London","hours":"","language":"en","manager":"ines","director":"ines","delegate":"","unit":"","from":"","until":""}},{"key":"omar","id":"omar","name":"Omar Aziz","email":"omar@example.com","manager":"joe","director":"ines","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Omar Aziz","email":"omar@example.com","channels":"busy","phone":"","time_zone":"Europe/London","hours":"","language":"en","manager":"joe","director":"ines","delegate":"","unit":"","from":"","until":""}},{"key":"vera","id":"vera","name":"Vera Holm","email":"vera@example.com","manager":"joe","director":"ines","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Vera Holm","email":"vera@example.com","channels":"team","phone":"","time_zone":"Europe/London","hours":"","language":"en","manager":"joe","director":"ines","delegate":"","unit":"","from":"","until":""}},{"key":"clerk:2","id":"clerk:2:former","name":"Mia Wolf","email":"mia@example.com","manager":"joe","director":"ines","first_day":0,"last_day":84006,"dropped_day":20823,"former_ids":[]}]');
INSERT INTO "meta" VALUES('missed deadlines checked until','1799144791058067');
INSERT INTO "meta" VALUES('reply_key','f2f71aa9f21ec02ac18e613ff94510055b8308bab053a853');
INSERT INTO "meta" VALUES('source_health survey','{"dead":0,"seen":10,"reason":"not JSON","conflict":null,"conflict_at":0,"id_mapping":-7904144944965861693,"mapping":5091595427784884316,"seen_fields":70878,"optional_fields":0}');
INSERT INTO "meta" VALUES('source_topic survey','responses');
INSERT INTO "meta" VALUES('sync after crm','-1');
INSERT INTO "meta" VALUES('sync all crm','0');
INSERT INTO "meta" VALUES('sync channels','
crm
');
CREATE TABLE name ( number INTEGER PRIMARY KEY, text TEXT NOT NULL UNIQUE) STRICT;
INSERT INTO "name" VALUES(1,'survey');
INSERT INTO "name" VALUES(2,'responses');
INSERT INTO "name" VALUES(3,'staff-entry');
INSERT INTO "name" VALUES(4,'(manual)');
CREATE TABLE news ( sequence INTEGER PRIMARY KEY, instance INTEGER NOT NULL, items TEXT NOT NULL) STRICT;
CREATE TABLE offset_mark ( topic TEXT NOT NULL, partition INTEGER NOT NULL, at INTEGER NOT NULL, next_offset INTEGER NOT NULL, PRIMARY KEY (topic, partition, at)) WITHOUT ROWID, STRICT;
CREATE TABLE passed ( recipient TEXT NOT NULL, at INTEGER NOT NULL, occurrence INTEGER NOT NULL, PRIMARY KEY (recipient, at, occurrence)) WITHOUT ROWID, STRICT;
CREATE TABLE policy ( number INTEGER PRIMARY KEY, name TEXT NOT NULL, version INTEGER NOT NULL, kept_at INTEGER, text TEXT NOT NULL) STRICT;
INSERT INTO "policy" VALUES(1,'one-day',1,1799144791046162,'policy = {
  name = "one-day";
  window = "24 hours";
  resolution = {
    within = "5 days";
  };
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
CREATE TABLE poll ( topic TEXT PRIMARY KEY, query_hash INTEGER NOT NULL, cursor_at INTEGER NOT NULL, created_at INTEGER NOT NULL, polled_at INTEGER, retry_at INTEGER, failing_since INTEGER, error TEXT, restore INTEGER NOT NULL, produced INTEGER NOT NULL) WITHOUT ROWID, STRICT;
CREATE TABLE poll_item ( item INTEGER NOT NULL, digest INTEGER NOT NULL, seen_at INTEGER NOT NULL, PRIMARY KEY (item)) WITHOUT ROWID, STRICT;
CREATE TABLE problem_log ( name TEXT NOT NULL, subject TEXT NOT NULL, item TEXT NOT NULL, kind TEXT, detail TEXT, level INTEGER NOT NULL, since INTEGER, notified_at INTEGER, ended_at INTEGER, PRIMARY KEY (name, subject, item)) WITHOUT ROWID, STRICT;
CREATE TABLE promoter ( number INTEGER PRIMARY KEY, source INTEGER NOT NULL, customer TEXT NOT NULL, response_id TEXT NOT NULL, topic INTEGER NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, submitted_at INTEGER NOT NULL, thanked_at INTEGER, fields TEXT) STRICT;
CREATE TABLE quotation ( case_number INTEGER NOT NULL, channel TEXT NOT NULL, sequence INTEGER NOT NULL, PRIMARY KEY (case_number, channel, sequence)) WITHOUT ROWID, STRICT;
INSERT INTO "quotation" VALUES(15,'team',4);
CREATE TABLE response ( number INTEGER PRIMARY KEY, case_number INTEGER NOT NULL, source INTEGER NOT NULL, response_id TEXT NOT NULL, topic INTEGER NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, record_at INTEGER, submitted_at INTEGER, recorded_at INTEGER, submitted_note INTEGER NOT NULL, fields TEXT, trail TEXT, traceparent TEXT, log INTEGER NOT NULL DEFAULT 0, settles_at INTEGER, changed_at INTEGER, changes INTEGER NOT NULL DEFAULT 0, is_withdrawn INTEGER NOT NULL DEFAULT 0, item INTEGER NOT NULL DEFAULT 0) STRICT;
INSERT INTO "response" VALUES(1,1,1,'r-1',2,0,1,1799144791128000,1799144791110000,1799144791133980,0,'{"id":"r-1","submitted":"2027-01-05T10:26:31.110Z","customer":"c-1","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(2,2,1,'r-2',2,0,2,1799144791128000,1799144791112000,1799144791133980,0,'{"id":"r-2","submitted":"2027-01-05T10:26:31.112Z","customer":"c-2","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(3,3,1,'r-3',2,0,3,1799144791128000,1799144791113000,1799144791133980,0,'{"id":"r-3","submitted":"2027-01-05T10:26:31.113Z","customer":"c-3","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(4,4,1,'r-4',2,0,4,1799144791128000,1799144791115000,1799144791133980,0,'{"id":"r-4","submitted":"2027-01-05T10:26:31.115Z","customer":"c-4","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(5,5,1,'r-5',2,0,5,1799144791128000,1799144791116000,1799144791133980,0,'{"id":"r-5","submitted":"2027-01-05T10:26:31.116Z","customer":"c-5","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(6,6,1,'r-6',2,0,6,1799144791128000,1799144791117000,1799144791133980,0,'{"id":"r-6","submitted":"2027-01-05T10:26:31.117Z","customer":"c-6","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(7,7,1,'r-7',2,0,7,1799144791248000,1799144791230000,1799144791261996,0,'{"id":"r-7","submitted":"2027-01-05T10:26:31.230Z","customer":"c-7","name":"Tom Berg","phone":"+44 20 5550 0107","account":"Hotel Sol","territory":"UKI","comment":"Nobody called back.","nps":2,"value":12000}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(8,8,1,'r-8',2,0,8,1799144791248000,1799144791232000,1799144791261996,0,'{"id":"r-8","submitted":"2027-01-05T10:26:31.232Z","customer":"c-8","name":"Tom Berg","phone":"+44 20 5550 0108","account":"Berg Tours","territory":"UKI","comment":"Nobody called back.","nps":2,"value":3000}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(9,9,1,'r-9',2,0,9,1799144791248000,1799144791234000,1799144791261996,0,'{"id":"r-9","submitted":"2027-01-05T10:26:31.234Z","customer":"c-9","name":"Tom Berg","phone":"+44 20 5550 0109","account":"Hotel Sol","territory":"UKI","comment":"Nobody called back.","nps":2,"value":12000}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(10,10,3,'call-1',4,0,1,1799144792531095,1799144792531095,1799144792531095,0,'{"customer":"+442055500110","name":"Marta","phone":"+442055500110","territory":"UKI","comment":"Overcharged","entered-by":"clerk:2:former"}','{"rule":"staff-entry","rules":[{"rule":"detractor","result":"unknown","clause":"nps <= 6: nps is missing from the record","decided":false},{"rule":"no-score","result":"yes","clause":"exists nps (nps is missing from the record); exists comment (it has a value)","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(11,8,3,'call-2',4,0,2,1799144792590894,1799144792590894,1799144792590894,0,'{"customer":"c-8","name":"Tom","phone":"+442055500118","comment":"Again","entered-by":"clerk:2:former"}','{"rule":"staff-entry","rules":[{"rule":"detractor","result":"unknown","clause":"nps <= 6: nps is missing from the record","decided":false},{"rule":"no-score","result":"yes","clause":"exists nps (nps is missing from the record); exists comment (it has a value)","decided":false}],"routes":[{"route":1,"result":"no","clause":"exists territory (territory is missing from the record)","names":"territory","decided":false},{"route":2,"result":"yes","clause":"always","names":"joe","decided":true,"why":"named by the route","owner":"joe"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(12,11,1,'erased-f703f5572e0729017a79fe01da88d4b6',2,0,11,1799144792692000,1799144792678000,1799144792702785,0,'{"submitted":"2027-01-05T10:26:32.678Z","territory":"UKI","nps":2,"value":8000}','{"erased":"person"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(13,12,1,'r-12',2,0,12,1799144792692000,1799144792679000,1799144792702785,0,'{"id":"r-12","submitted":"2027-01-05T10:26:32.679Z","customer":"c-12","name":"Zoë Müller","account":"Nord AG","territory":"UKI","comment":"Nobody called back.","nps":2,"value":8000}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(14,13,1,'r-13',2,0,13,1799144792692000,1799144792681000,1799144792702785,0,'{"id":"r-13","submitted":"2027-01-05T10:26:32.681Z","customer":"c-13","name":"Zoë Müller","territory":"10115","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory 10000-19999 belongs to vera","owner":"vera"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(15,14,1,'r-14',2,0,14,1799144792692000,1799144792682000,1799144792702785,0,'{"id":"r-14","submitted":"2027-01-05T10:26:32.682Z","customer":"c-14","name":"Zoë Müller","territory":"West","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory East, West belongs to omar","owner":"omar"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(16,15,1,'r-15',2,0,15,1799144792847000,1799144792833000,1799144792852447,0,'{"id":"r-15","submitted":"2027-01-05T10:26:32.833Z","customer":"c-15","name":"Ida Falk","phone":"+442055500115","territory":"10115","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory 10000-19999 belongs to vera","owner":"vera"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(17,16,1,'r-16',2,0,16,1799144792847000,1799144792835000,1799144792852447,0,'{"id":"r-16","submitted":"2027-01-05T10:26:32.835Z","customer":"c-16","name":"Zoë Müller","account":"Vik AS","territory":"UKI","comment":"Nobody called back.","nps":2,"value":950}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(18,17,1,'r-17',2,0,17,1799144792847000,1799144792837000,1799144792852447,0,'{"id":"r-17","submitted":"2027-01-05T10:26:32.837Z","customer":"c-17","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
INSERT INTO "response" VALUES(19,18,1,'r-18',2,0,18,1799144794828000,1796552794819000,1799144794832397,0,'{"id":"r-18","submitted":"2026-12-06T10:26:34.819Z","customer":"c-18","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}','{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}',NULL,0,NULL,NULL,0,0,0);
CREATE TABLE review ( number INTEGER PRIMARY KEY, source INTEGER NOT NULL, response_id TEXT NOT NULL, customer TEXT NOT NULL, topic INTEGER NOT NULL, partition INTEGER NOT NULL, record_offset INTEGER NOT NULL, log INTEGER NOT NULL, item INTEGER NOT NULL, record_at INTEGER, submitted_at INTEGER NOT NULL, submitted_note INTEGER NOT NULL, fields TEXT NOT NULL) STRICT;
INSERT INTO "review" VALUES(48,1,'r-20','c-20',2,0,10,0,0,1799144792692000,1799144792676000,0,'{"id":"r-20","submitted":"2027-01-05T10:26:32.676Z","customer":"c-20","name":"Zoë Müller","territory":"UKI","comment":"The boiler still leaks."}');
CREATE TABLE rule_history (number INTEGER PRIMARY KEY, since INTEGER NOT NULL, settings TEXT NOT NULL) STRICT;
INSERT INTO "rule_history" VALUES(1,1799144791058067,'{"rules":[{"when":"nps <= 6","calls":true,"overrides":false,"models":0,"flags":3},{"when":"not exists nps and exists comment","calls":false,"overrides":false,"models":0,"flags":3}],"sources":{"survey":{"topic":"responses","mapping":5091595427784884316,"selection":-3750763034362895579,"counts_anonymous":true,"replaces_empty_customer":true}}}');
CREATE TABLE score ( day INTEGER NOT NULL, source TEXT NOT NULL, unit TEXT NOT NULL, owner TEXT NOT NULL, territory TEXT NOT NULL, department TEXT NOT NULL, responses INTEGER NOT NULL, nps_0 INTEGER NOT NULL, nps_1 INTEGER NOT NULL, nps_2 INTEGER NOT NULL, nps_3 INTEGER NOT NULL, nps_4 INTEGER NOT NULL, nps_5 INTEGER NOT NULL, nps_6 INTEGER NOT NULL, nps_7 INTEGER NOT NULL, nps_8 INTEGER NOT NULL, nps_9 INTEGER NOT NULL, nps_10 INTEGER NOT NULL, nps_sum REAL NOT NULL, nps_squares REAL NOT NULL, csat_0 INTEGER NOT NULL, csat_1 INTEGER NOT NULL, csat_2 INTEGER NOT NULL, csat_3 INTEGER NOT NULL, csat_4 INTEGER NOT NULL, csat_5 INTEGER NOT NULL, csat_6 INTEGER NOT NULL, csat_7 INTEGER NOT NULL, csat_8 INTEGER NOT NULL, csat_9 INTEGER NOT NULL, csat_10 INTEGER NOT NULL, csat_sum REAL NOT NULL, csat_squares REAL NOT NULL, ces_0 INTEGER NOT NULL, ces_1 INTEGER NOT NULL, ces_2 INTEGER NOT NULL, ces_3 INTEGER NOT NULL, ces_4 INTEGER NOT NULL, ces_5 INTEGER NOT NULL, ces_6 INTEGER NOT NULL, ces_7 INTEGER NOT NULL, ces_8 INTEGER NOT NULL, ces_9 INTEGER NOT NULL, ces_10 INTEGER NOT NULL, ces_sum REAL NOT NULL, ces_squares REAL NOT NULL, PRIMARY KEY (day, source, unit, owner, territory, department)) WITHOUT ROWID, STRICT;
INSERT INTO "score" VALUES(20793,'survey','','ana','UKI','',1,0,0,1,0,0,0,0,0,0,0,0,0.2,4.00000000000000077715e-02,0,0,0,0,0,0,0,0,0,0,0,0.0,0.0,0,0,0,0,0,0,0,0,0,0,0,0.0,0.0);
INSERT INTO "score" VALUES(20823,'survey','','ana','UKI','',13,0,0,13,0,0,0,0,0,0,0,0,2.6,5.20000000000000128785e-01,0,0,0,0,0,0,0,0,0,0,0,0.0,0.0,0,0,0,0,0,0,0,0,0,0,0,0.0,0.0);
INSERT INTO "score" VALUES(20823,'survey','','omar','West','',1,0,0,1,0,0,0,0,0,0,0,0,0.2,4.00000000000000077715e-02,0,0,0,0,0,0,0,0,0,0,0,0.0,0.0,0,0,0,0,0,0,0,0,0,0,0,0.0,0.0);
INSERT INTO "score" VALUES(20823,'survey','','vera','10115','',2,0,0,2,0,0,0,0,0,0,0,0,0.4,8.00000000000000155431e-02,0,0,0,0,0,0,0,0,0,0,0,0.0,0.0,0,0,0,0,0,0,0,0,0,0,0,0.0,0.0);
CREATE TABLE score_version ( mark TEXT PRIMARY KEY, day INTEGER NOT NULL, source TEXT NOT NULL, unit TEXT NOT NULL, owner TEXT NOT NULL, territory TEXT NOT NULL, department TEXT NOT NULL, nps REAL, csat REAL, ces REAL, given_at INTEGER, record_at INTEGER, edited_at INTEGER, editable_until INTEGER NOT NULL, is_complete INTEGER NOT NULL) WITHOUT ROWID, STRICT;
CREATE TABLE shift ( unit TEXT NOT NULL, case_number INTEGER NOT NULL, cause TEXT, first_day INTEGER NOT NULL, last_day INTEGER NOT NULL, PRIMARY KEY (unit, case_number)) WITHOUT ROWID, STRICT;
CREATE TABLE signal ( kind INTEGER NOT NULL, name TEXT NOT NULL, day INTEGER NOT NULL, words TEXT NOT NULL, is_told INTEGER NOT NULL DEFAULT 0, PRIMARY KEY (kind, name)) WITHOUT ROWID, STRICT;
CREATE TABLE silence ( number INTEGER PRIMARY KEY, state INTEGER NOT NULL, rule TEXT, source TEXT, territory TEXT, customer TEXT, unit TEXT, severity INTEGER NOT NULL, author TEXT NOT NULL, reason TEXT, began_at INTEGER NOT NULL, remind_at INTEGER NOT NULL, ends_at INTEGER NOT NULL, changed_by TEXT) STRICT;
CREATE TABLE source_day ( source TEXT NOT NULL, day INTEGER NOT NULL, records INTEGER NOT NULL, PRIMARY KEY (source, day)) WITHOUT ROWID, STRICT;
CREATE TABLE sweep ( list INTEGER NOT NULL, state INTEGER NOT NULL, after_entry INTEGER NOT NULL, PRIMARY KEY (list, state)) WITHOUT ROWID, STRICT;
CREATE TABLE tally ( kind INTEGER NOT NULL, name TEXT NOT NULL, day INTEGER NOT NULL, answers INTEGER NOT NULL, unhappy INTEGER NOT NULL, messages INTEGER NOT NULL, acts INTEGER NOT NULL, PRIMARY KEY (kind, name, day)) WITHOUT ROWID, STRICT;
INSERT INTO "tally" VALUES(0,'survey',20823,18,17,0,0);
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
CREATE INDEX case_follow_up ON cases (number) WHERE has_tasks = 1;
CREATE INDEX case_agreed ON cases (agreed_until) WHERE agreed_until IS NOT NULL;
CREATE INDEX case_deadlines ON cases (submitted_at) WHERE deadlines IS NOT NULL;
CREATE INDEX case_list ON cases (state, mode, owner, window_ends_at, number, is_drill, severity, asked_at, agreed_until, resolve_by, department, unit, rep_unit, territory, cause) WHERE severity >= 0;
CREATE INDEX customer_log_address ON customer_log (address);
CREATE INDEX customer_log_case ON customer_log (case_number);
CREATE INDEX customer_log_sent ON customer_log (at) WHERE delivery > 0;
CREATE INDEX delivery_question ON delivery (case_number) WHERE message = 40;
CREATE INDEX poll_item_expiry ON poll_item (seen_at);
CREATE INDEX delivery_overdue ON delivery (recipient, due_at) WHERE message = 4 OR message = 5 OR message = 17 OR message = 33 OR message = 44;
CREATE INDEX case_event_outcome ON case_event (at, kind) WHERE kind = 6 OR kind = 8 OR kind = 20 OR kind = 21;
CREATE INDEX case_event_loss ON case_event (at) WHERE (kind = 6 OR kind = 21) AND detail LIKE '%"outcome":"lost"%';
CREATE INDEX case_erased_loss ON cases (erased_loss_at) WHERE erased_loss_at IS NOT NULL;
CREATE UNIQUE INDEX review_response ON review (response_id, source);
CREATE INDEX review_customer ON review ((CASE WHEN customer LIKE '%_@_%' THEN lower(customer) ELSE customer END));
CREATE INDEX review_age ON review (submitted_at);
CREATE INDEX case_group ON cases (revenue_group, asked_at, number, account, state, mode, is_drill, owner, window_ends_at, agreed_until, responses, epoch, outcome, customer_view, value, amount, forgotten_at, value_repeats, erasure_value);
CREATE INDEX case_territory ON cases (territory) WHERE territory IS NOT NULL;
CREATE VIEW v_case AS SELECT -- one row per case
   number AS "number" -- case number
,  substr(lower(hex(id)), 1, 8) || '-' || substr(lower(hex(id)), 9, 4) || '-' || substr(lower(hex(id)), 13, 4) || '-' || substr(lower(hex(id)), 17, 4) || '-' || substr(lower(hex(id)), 21, 12) AS "id" -- UUID; unchanged by a restore
,  CASE state WHEN 0 THEN 'new' WHEN 1 THEN 'open' WHEN 2 THEN 'contacted' WHEN 3 THEN 'closed' END AS "state" -- open, contacted or closed
,  CASE mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- the route's live, shadow or control; too-old: older than max_age; unit: opened by a control chart
,  CASE severity WHEN 0 THEN 'low' WHEN 1 THEN 'normal' WHEN 2 THEN 'high' WHEN 3 THEN 'critical' END AS "severity" -- low, normal, high, critical: the highest of its responses
,  (SELECT text FROM name WHERE name.number = cases.source) AS "source" -- source name
,  customer AS "customer" -- customer ID; null: anonymous or erased
,  territory AS "territory" -- territory of the first response
,  unit AS "unit" -- the affected unit, if mode is unit
,  rule AS "rule" -- rule that flagged the first response
,  (SELECT name FROM policy WHERE policy.number = cases.policy) AS "policy" -- strictest policy of its responses
,  (SELECT version FROM policy WHERE policy.number = cases.policy) AS "policy_version" -- policy version in use
,  owner AS "owner" -- person or group ID
,  owner_is_group AS "owner_is_group" -- 1: a group's unclaimed case
,  strftime('%Y-%m-%dT%H:%M:%S', (submitted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (submitted_at) / 1000 % 1000) AS "submitted_at" -- submission time; after reopening, the latest
, submitted_at AS "submitted_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (opened_at) / 1000000, 'unixepoch') || printf('.%03dZ', (opened_at) / 1000 % 1000) AS "opened_at" -- first opening
, opened_at AS "opened_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (window_ends_at) / 1000000, 'unixepoch') || printf('.%03dZ', (window_ends_at) / 1000 % 1000) AS "window_ends_at" -- response deadline
, window_ends_at AS "window_ends_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1))) / 1000000, 'unixepoch') || printf('.%03dZ', (coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1))) / 1000 % 1000) AS "told_at" -- delivery of the owner's alert
, coalesce(told_at, (SELECT min(ended_at) FROM delivery WHERE delivery.case_number = cases.number AND delivery.epoch = cases.epoch AND message = 0 AND why = 0 AND state = 1)) AS "told_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (contacted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (contacted_at) / 1000 % 1000) AS "contacted_at" -- contact since the last opening
, contacted_at AS "contacted_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (closed_at) / 1000000, 'unixepoch') || printf('.%03dZ', (closed_at) / 1000 % 1000) AS "closed_at" -- closing time
, closed_at AS "closed_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (first_contact_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_contact_at) / 1000 % 1000) AS "first_contact_at" -- first contact
, first_contact_at AS "first_contact_at_us"
,  (contacted_at - submitted_at) / 1000000 AS "seconds_to_contact" -- elapsed time from response to contact
,  CASE WHEN mode <> 2 OR is_history = 0 THEN coalesce(agreed_at, contacted_at) <= window_ends_at END AS "is_in_time" -- 1: reached, or an appointment agreed, by the deadline; null: neither yet, or history
,  attempts AS "attempts" -- unsuccessful attempts since the last opening
,  strftime('%Y-%m-%dT%H:%M:%S', (last_attempt_at) / 1000000, 'unixepoch') || printf('.%03dZ', (last_attempt_at) / 1000 % 1000) AS "last_attempt_at" -- latest attempt
, last_attempt_at AS "last_attempt_at_us"
,  last_attempt_channel AS "last_attempt_channel" -- phone, visit, email, chat
,  last_attempt_result AS "last_attempt_result" -- no-answer, voicemail, bounced, ...
,  attempts_apart AS "attempts_apart" -- attempts a pause apart since the last contact, which count towards unreachable
,  strftime('%Y-%m-%dT%H:%M:%S', (apart_until) / 1000000, 'unixepoch') || printf('.%03dZ', (apart_until) / 1000 % 1000) AS "apart_until" -- when another attempt counts
, apart_until AS "apart_until_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (paused_until) / 1000000, 'unixepoch') || printf('.%03dZ', (paused_until) / 1000 % 1000) AS "paused_until" -- end of an attempt's escalation pause
, paused_until AS "paused_until_us"
,  level AS "level" -- escalations beyond the owner since the last opening
,  responses AS "responses" -- number of flagged responses
,  epoch AS "epoch" -- escalation run: 1, incremented by reopening or reassignment
,  sequence AS "events" -- last event's sequence
,  outcome AS "outcome" -- as for closedloopctl close; withdrawn: response edited; reached-before: contact cooldown; forgotten: erased before closing
,  cause AS "cause" -- root cause
,  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "next_step_at" -- next escalation step's due time, if any
, due_at AS "next_step_at_us"
,  is_held AS "is_held" -- 1: a due step awaits the alert's delivery result
,  nullif(silence, 0) AS "silence" -- silence currently deferring escalation
,  strftime('%Y-%m-%dT%H:%M:%S', (silenced_until) / 1000000, 'unixepoch') || printf('.%03dZ', (silenced_until) / 1000 % 1000) AS "silenced_until" -- end of the latest silence's deferral
, silenced_until AS "silenced_until_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (forgotten_at) / 1000000, 'unixepoch') || printf('.%03dZ', (forgotten_at) / 1000 % 1000) AS "forgotten_at" -- erasure time
, forgotten_at AS "forgotten_at_us"
,  cover_of AS "taken_over_from" -- previous owner, if absent, departed, over budget or a delegate
,  strftime('%Y-%m-%dT%H:%M:%S', (agreed_until) / 1000000, 'unixepoch') || printf('.%03dZ', (agreed_until) / 1000 % 1000) AS "agreed_until" -- an appointment keeps the case from being overdue until then
, agreed_until AS "agreed_until_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (resolve_by) / 1000000, 'unixepoch') || printf('.%03dZ', (resolve_by) / 1000 % 1000) AS "resolve_by" -- resolution deadline
, resolve_by AS "resolve_by_us"
,  nullif(customer_view, 0) - 1 AS "customer_confirmed" -- customer's answer: 1 resolved, 0 not resolved
FROM cases WHERE is_drill = 0;
CREATE VIEW v_fact AS SELECT -- one row per case, as reports count it
   number AS "number" -- case number
,  CASE first_mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- as in v_case, at asked_at
,  strftime('%Y-%m-%dT%H:%M:%S', (asked_at) / 1000000, 'unixepoch') || printf('.%03dZ', (asked_at) / 1000 % 1000) AS "asked_at" -- first response, or when an uncontacted case became live
, asked_at AS "asked_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (CASE WHEN NOT (first_mode = 2 AND is_history = 1) THEN promised_at END) / 1000000, 'unixepoch') || printf('.%03dZ', (CASE WHEN NOT (first_mode = 2 AND is_history = 1) THEN promised_at END) / 1000 % 1000) AS "promised_at" -- its deadline, or an earlier one set by a more severe response; null for history
, CASE WHEN NOT (first_mode = 2 AND is_history = 1) THEN promised_at END AS "promised_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (first_contact_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_contact_at) / 1000 % 1000) AS "reached_at" -- the first contact
, first_contact_at AS "reached_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (closed_at) / 1000000, 'unixepoch') || printf('.%03dZ', (closed_at) / 1000 % 1000) AS "closed_at" -- null: not closed
, closed_at AS "closed_at_us"
,  coalesce(rep, owner) AS "rep" -- owner at the first contact or the deadline, whichever came first
,  rep_unit AS "unit" -- the rep's unit at assignment
,  department AS "department" -- that response's department
,  territory AS "territory" -- as in v_case
,  rule AS "rule" -- as in v_case
,  (SELECT text FROM name WHERE name.number = source) AS "source" -- as in v_case
,  outcome AS "outcome" -- as in v_case
,  cause AS "cause" -- as in v_case
,  coalesce(amount, value) AS "worth" -- closing amount, else the field reports.value; each case repeats its account's value
,  our_delay / 1000000 AS "our_delay_seconds" -- owner's working time from asked_at to their alert, as of the last event
,  worked AS "worked_seconds" -- the owner's working time from asked_at to reached_at
,  score AS "score" -- that response's score, 0 to 10
,  second_score AS "second_score" -- next score, 0 to 10, after the contact, or else after the deadline
,  strftime('%Y-%m-%dT%H:%M:%S', (second_at) / 1000000, 'unixepoch') || printf('.%03dZ', (second_at) / 1000 % 1000) AS "second_at" -- its submission time
, second_at AS "second_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (sampled_at) / 1000000, 'unixepoch') || printf('.%03dZ', (sampled_at) / 1000 % 1000) AS "sampled_at" -- when the contact was sampled for confirmation
, sampled_at AS "sampled_at_us"
,  CASE confirmation WHEN 2 THEN 0 WHEN 3 THEN 1 END AS "confirmed" -- customer's answer: 1 contacted, 0 not contacted
,  strftime('%Y-%m-%dT%H:%M:%S', (resolve_by) / 1000000, 'unixepoch') || printf('.%03dZ', (resolve_by) / 1000 % 1000) AS "resolve_by" -- as in v_case
, resolve_by AS "resolve_by_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (customer_asked_at) / 1000000, 'unixepoch') || printf('.%03dZ', (customer_asked_at) / 1000 % 1000) AS "customer_asked_at" -- first "Is it resolved?" message
, customer_asked_at AS "customer_asked_at_us"
,  nullif(customer_view, 0) - 1 AS "customer_confirmed" -- as in v_case
,  nullif(account, 0) AS "account_key" -- equal for the cases of one account; null: none, or erased
,  CASE WHEN (erased_loss_at IS NULL OR outcome = 'lost') AND (coalesce(value_repeats, 0) IN (0, 3) OR erasure_value > 0) THEN CASE WHEN NOT (forgotten_at IS NOT NULL AND outcome <> 'lost' AND EXISTS (SELECT 1 FROM cases AS other WHERE other.revenue_group = f.revenue_group AND (other.forgotten_at IS NULL OR (other.forgotten_at, other.number) > (f.forgotten_at, f.number)))) THEN value END END AS "value" -- the field reports.value; null if the case was erased while its account had others
,  amount AS "amount" -- closing amount
FROM cases f WHERE is_drill = 0 AND first_mode <> 3;
CREATE VIEW v_deadline AS SELECT -- one row per response deadline, as on-time figures count it
   number AS "case_number" -- case number
,  position AS "position" -- 1, incremented by each reopening
,  CASE first_mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- as in v_fact
,  strftime('%Y-%m-%dT%H:%M:%S', (asked_at) / 1000000, 'unixepoch') || printf('.%03dZ', (asked_at) / 1000 % 1000) AS "asked_at" -- the response that opened or reopened the case
, asked_at AS "asked_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (promised_at) / 1000000, 'unixepoch') || printf('.%03dZ', (promised_at) / 1000 % 1000) AS "due_at" -- the deadline
, promised_at AS "due_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (met_at) / 1000000, 'unixepoch') || printf('.%03dZ', (met_at) / 1000 % 1000) AS "met_at" -- the contact, or when an appointment was agreed
, met_at AS "met_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (waived_at) / 1000000, 'unixepoch') || printf('.%03dZ', (waived_at) / 1000 % 1000) AS "waived_at" -- closed in time as needing no call
, waived_at AS "waived_at_us"
,  CASE WHEN lacks_time = 1 AND waived_at IS NULL AND (met_at IS NULL OR met_at > promised_at) AND former IS NOT NULL THEN former ELSE rep END AS "rep" -- who met it, or is accountable for missing it
,  CASE WHEN lacks_time = 1 AND waived_at IS NULL AND (met_at IS NULL OR met_at > promised_at) AND former IS NOT NULL THEN former_unit ELSE rep_unit END AS "unit" -- their unit
,  CASE WHEN position = 1 AND (first_mode = 2 OR our_delay > 900000000) THEN 1 ELSE 0 END AS "is_delayed" -- 1: the first alert was late
,  CASE WHEN (position = 1 AND (first_mode = 2 OR our_delay > 900000000)) OR (lacks_time = 1 AND waived_at IS NULL AND (met_at IS NULL OR met_at > promised_at) AND former IS NULL) THEN 0 ELSE 1 END AS "counts_for_rep" -- 0: delayed, or nobody could have prevented a miss
,  coalesce(own_work, CASE WHEN position = 1 THEN worked - our_delay / 1e6 END) AS "worked_seconds" -- the rep's working time from their alert to met_at
FROM (SELECT number, 1 AS position, first_mode, asked_at, promised_at, first_contact_at AS met_at, CASE WHEN first_contact_at IS NULL AND closed_at <= promised_at AND outcome NOT IN ('unreachable', 'lost') THEN closed_at END AS waived_at, coalesce(rep, owner) AS rep, rep_unit, lacks_time, NULL AS former, NULL AS former_unit, our_delay, worked, NULL AS own_work FROM cases WHERE deadlines IS NULL AND is_drill = 0 AND first_mode <> 3 AND NOT (first_mode = 2 AND is_history = 1) UNION ALL SELECT number, d.key + 1, first_mode, nullif(json_extract(d.value, '$[0]'), 0), nullif(json_extract(d.value, '$[1]'), 0), nullif(json_extract(d.value, '$[2]'), 0), nullif(json_extract(d.value, '$[3]'), 0), json_extract(d.value, '$[7]'), json_extract(d.value, '$[8]'), json_extract(d.value, '$[6]'), json_extract(d.value, '$[9]'), json_extract(d.value, '$[10]'), our_delay, worked, json_extract(d.value, '$[11]') FROM cases, json_each(deadlines) AS d WHERE deadlines IS NOT NULL AND is_drill = 0 AND first_mode <> 3 AND NOT (first_mode = 2 AND is_history = 1 AND d.key = 0)) AS deadline;
CREATE VIEW v_resolution AS SELECT -- one row per attempt to resolve a case
   number AS "case_number" -- case number
,  position AS "position" -- 1, 2, ... within its case
,  CASE first_mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- as in v_fact
,  strftime('%Y-%m-%dT%H:%M:%S', (nullif(json_extract(attempt, '$[5]'), 0)) / 1000000, 'unixepoch') || printf('.%03dZ', (nullif(json_extract(attempt, '$[5]'), 0)) / 1000 % 1000) AS "began_at" -- the contact, or a closing without one
, nullif(json_extract(attempt, '$[5]'), 0) AS "began_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (nullif(json_extract(attempt, '$[6]'), 0)) / 1000000, 'unixepoch') || printf('.%03dZ', (nullif(json_extract(attempt, '$[6]'), 0)) / 1000 % 1000) AS "first_due_at" -- resolution deadline as first set, if the policy has one
, nullif(json_extract(attempt, '$[6]'), 0) AS "first_due_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (nullif(json_extract(attempt, '$[7]'), 0)) / 1000000, 'unixepoch') || printf('.%03dZ', (nullif(json_extract(attempt, '$[7]'), 0)) / 1000 % 1000) AS "due_at" -- the same as extended
, nullif(json_extract(attempt, '$[7]'), 0) AS "due_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (nullif(json_extract(attempt, '$[8]'), 0)) / 1000000, 'unixepoch') || printf('.%03dZ', (nullif(json_extract(attempt, '$[8]'), 0)) / 1000 % 1000) AS "missed_at" -- the first deadline that passed; never cleared
, nullif(json_extract(attempt, '$[8]'), 0) AS "missed_at_us"
,  CASE WHEN json_extract(attempt, '$[3]') = 0 THEN json_extract(attempt, '$[14]') END AS "missed_by" -- who is accountable for the miss; null: nobody had time to prevent it
,  strftime('%Y-%m-%dT%H:%M:%S', (nullif(json_extract(attempt, '$[9]'), 0)) / 1000000, 'unixepoch') || printf('.%03dZ', (nullif(json_extract(attempt, '$[9]'), 0)) / 1000 % 1000) AS "closed_at" -- closing time
, nullif(json_extract(attempt, '$[9]'), 0) AS "closed_at_us"
,  CASE json_extract(attempt, '$[1]') WHEN 0 THEN 'recovered' WHEN 1 THEN 'partly' WHEN 2 THEN 'lost' WHEN 3 THEN 'declined' WHEN 4 THEN 'wrong-person' WHEN 5 THEN 'already-handled' WHEN 6 THEN 'duplicate' WHEN 7 THEN 'not-a-complaint' WHEN 8 THEN 'unreachable' WHEN 9 THEN 'withdrawn' WHEN 10 THEN 'reached-before' WHEN 11 THEN 'forgotten' END AS "outcome" -- as in v_case
,  json_extract(attempt, '$[12]') AS "rep" -- the owner, as of the closing; the answer counts for them
,  json_extract(attempt, '$[13]') AS "unit" -- their unit
,  CASE CASE WHEN json_extract(attempt, '$[1]') IN (0, 1, 5) THEN coalesce((SELECT CASE WHEN q.state = 1 THEN 7 WHEN has_tasks = 1 AND informs_customer = 1 AND json_extract(attempt, '$[11]') = 0 THEN 5 WHEN q.state = 0 THEN 6 WHEN q.obstacle > 0 THEN q.obstacle ELSE 4 END FROM delivery AS q WHERE q.case_number = resolution.number AND q.message = 40 AND q.sequence BETWEEN json_extract(attempt, '$[0]') AND coalesce(until - 1, 2147483647) ORDER BY q.state = 1 DESC, q.number DESC LIMIT 1), CASE WHEN has_tasks = 1 AND informs_customer = 1 AND json_extract(attempt, '$[11]') = 0 THEN 5 ELSE 0 END) END WHEN 0 THEN 'off' WHEN 1 THEN 'no-address' WHEN 2 THEN 'stopped' WHEN 3 THEN 'bounced' WHEN 4 THEN 'not-sent' WHEN 5 THEN 'commitment' WHEN 6 THEN 'pending' WHEN 7 THEN 'asked' END AS "question" -- asked, pending, commitment (waits for one, or for an answer to the customer), off, no-address, stopped, bounced or not-sent (see v_delivery); null: no resolution is claimed
,  strftime('%Y-%m-%dT%H:%M:%S', ((SELECT CASE WHEN q.state = 1 THEN q.ended_at END FROM delivery AS q WHERE q.case_number = resolution.number AND q.message = 40 AND q.sequence BETWEEN json_extract(attempt, '$[0]') AND coalesce(until - 1, 2147483647) ORDER BY q.state = 1 DESC, q.number DESC LIMIT 1)) / 1000000, 'unixepoch') || printf('.%03dZ', ((SELECT CASE WHEN q.state = 1 THEN q.ended_at END FROM delivery AS q WHERE q.case_number = resolution.number AND q.message = 40 AND q.sequence BETWEEN json_extract(attempt, '$[0]') AND coalesce(until - 1, 2147483647) ORDER BY q.state = 1 DESC, q.number DESC LIMIT 1)) / 1000 % 1000) AS "asked_at" -- when "Is it resolved?" was sent
, (SELECT CASE WHEN q.state = 1 THEN q.ended_at END FROM delivery AS q WHERE q.case_number = resolution.number AND q.message = 40 AND q.sequence BETWEEN json_extract(attempt, '$[0]') AND coalesce(until - 1, 2147483647) ORDER BY q.state = 1 DESC, q.number DESC LIMIT 1) AS "asked_at_us"
,  json_extract(attempt, '$[4]') AS "address_corrected" -- 1: staff had changed the customer's address
,  CASE WHEN json_extract(attempt, '$[2]') = 1 THEN 0 WHEN json_extract(attempt, '$[2]') = 2 AND json_extract(attempt, '$[1]') IN (0, 1, 5) THEN 1 END AS "customer_confirmed" -- customer's answer: 1 resolved, 0 not resolved
,  strftime('%Y-%m-%dT%H:%M:%S', (nullif(json_extract(attempt, '$[10]'), 0)) / 1000000, 'unixepoch') || printf('.%03dZ', (nullif(json_extract(attempt, '$[10]'), 0)) / 1000 % 1000) AS "answered_at" -- its time
, nullif(json_extract(attempt, '$[10]'), 0) AS "answered_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (nullif(json_extract(attempt, '$[11]'), 0)) / 1000000, 'unixepoch') || printf('.%03dZ', (nullif(json_extract(attempt, '$[11]'), 0)) / 1000 % 1000) AS "ended_at" -- a no, a new response or a reopening; null: the current attempt
, nullif(json_extract(attempt, '$[11]'), 0) AS "ended_at_us"
FROM (SELECT number, first_mode, has_tasks, informs_customer, a.key + 1 AS position, a.value AS attempt, lead(nullif(json_extract(a.value, '$[0]'), 0)) OVER (PARTITION BY number ORDER BY a.key + 1) AS until FROM cases, json_each(resolutions) AS a WHERE resolutions IS NOT NULL AND is_drill = 0 AND first_mode <> 3) AS resolution;
CREATE VIEW v_response AS SELECT -- one row per flagged response
   number AS "number" -- sequence number; an edited response gets a new one
,  nullif(case_number, 0) AS "case_number" -- case opened or joined; null: awaiting updates
,  (SELECT text FROM name WHERE name.number = response.source) AS "source" -- source name
,  response_id AS "response_id" -- response ID, else TOPIC/PARTITION/OFFSET, plus /LOG unless that is 0
,  (SELECT text FROM name WHERE name.number = response.topic) AS "topic" -- position in Kafka; (manual): entered by staff, and the offset is a serial number
,  partition AS "partition" -- position in Kafka
,  record_offset AS "offset" -- position in Kafka
,  log AS "log" -- topic incarnation, as in v_offset
,  strftime('%Y-%m-%dT%H:%M:%S', (record_at) / 1000000, 'unixepoch') || printf('.%03dZ', (record_at) / 1000 % 1000) AS "record_at" -- Kafka timestamp
, record_at AS "record_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (submitted_at) / 1000000, 'unixepoch') || printf('.%03dZ', (submitted_at) / 1000 % 1000) AS "submitted_at" -- submission time
, submitted_at AS "submitted_at_us"
,  CASE submitted_note WHEN 0 THEN 'given' WHEN 1 THEN 'missing' WHEN 2 THEN 'unreadable' WHEN 3 THEN 'in-future' WHEN 4 THEN 'undated' WHEN 5 THEN 'edited' END AS "submitted_note" -- given; missing, unreadable, in-future (after record_at) or edited (score changed): record_at is used; undated: the arrival time is used
,  strftime('%Y-%m-%dT%H:%M:%S', (recorded_at) / 1000000, 'unixepoch') || printf('.%03dZ', (recorded_at) / 1000 % 1000) AS "recorded_at" -- storage time; the wait counts as system delay
, recorded_at AS "recorded_at_us"
,  fields AS "fields" -- mapped fields, as a JSON object
,  trail AS "trail" -- rule and route evaluation, as JSON
,  traceparent AS "traceparent" -- W3C trace context, if any
,  strftime('%Y-%m-%dT%H:%M:%S', (settles_at) / 1000000, 'unixepoch') || printf('.%03dZ', (settles_at) / 1000 % 1000) AS "settles_at" -- end of the wait for updates; null: in a case
, settles_at AS "settles_at_us"
,  changes AS "changes" -- number of edits; the Kafka position is the last edit's
,  is_withdrawn AS "is_withdrawn" -- 1: no longer flagged after an edit
,  item AS "item" -- index in a batched record, from 0
FROM response WHERE case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0);
CREATE VIEW v_case_event AS SELECT -- one row per case event
   case_number AS "case_number" -- case number
,  sequence AS "sequence" -- 1, 2, ... within its case
,  CASE kind WHEN 0 THEN 'flagged' WHEN 1 THEN 'due' WHEN 2 THEN 'attempt' WHEN 3 THEN 'contact' WHEN 4 THEN 'claim' WHEN 5 THEN 'assign' WHEN 6 THEN 'close' WHEN 7 THEN 'undo' WHEN 8 THEN 'reopen' WHEN 9 THEN 'plan' WHEN 10 THEN 'appointment' WHEN 11 THEN 'commit' WHEN 12 THEN 'refer' WHEN 13 THEN 'kept' WHEN 14 THEN 'escalate' WHEN 15 THEN 'note' WHEN 16 THEN 'changed' WHEN 17 THEN 'forget' WHEN 18 THEN 'correct' WHEN 19 THEN 'reschedule' WHEN 20 THEN 'decline' WHEN 21 THEN 'amend' WHEN 22 THEN 'prefer' WHEN 23 THEN 'confirm' WHEN 24 THEN 'reject' WHEN 25 THEN 'message' WHEN 26 THEN 'undelivered' WHEN 27 THEN 'dismiss' WHEN 28 THEN 'cancel' WHEN 29 THEN 'unsubscribe' WHEN 30 THEN 'unblock' END AS "event" -- flagged, changed: a response; due: a timer; prefer, confirm, reject: the customer, or a marked message; otherwise a staff action
,  strftime('%Y-%m-%dT%H:%M:%S', (at) / 1000000, 'unixepoch') || printf('.%03dZ', (at) / 1000 % 1000) AS "recorded_at" -- recording time, which escalation uses
, at AS "recorded_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (coalesce(json_extract(detail, '$.happened'), at)) / 1000000, 'unixepoch') || printf('.%03dZ', (coalesce(json_extract(detail, '$.happened'), at)) / 1000 % 1000) AS "happened_at" -- time stated by the person
, coalesce(json_extract(detail, '$.happened'), at) AS "happened_at_us"
,  json_extract(detail, '$.by') AS "by_whom" -- person ID; or survey, quarantine, clock, roster, administrator
,  json_extract(detail, '$.door') AS "door" -- interface, such as closedloopctl
,  json_extract(detail, '$.caller') AS "caller" -- the interface's caller: a local user, or uid N
,  act_key AS "act_key" -- idempotency key
,  strftime('%Y-%m-%dT%H:%M:%S', (json_extract(detail, '$.due')) / 1000000, 'unixepoch') || printf('.%03dZ', (json_extract(detail, '$.due')) / 1000 % 1000) AS "due_at" -- for plan, appointment, commit, refer and reschedule: due time
, json_extract(detail, '$.due') AS "due_at_us"
,  json_extract(detail, '$.keeper') AS "keeper" -- for commit and refer: assignee
,  json_extract(detail, '$.keeps') AS "keeps" -- for kept, reschedule and decline: the commitment's sequence
,  json_extract(detail, '$.reached_in') AS "reached_in" -- case whose contact spared a second call
,  json_extract(detail, '$.undoes') AS "undoes" -- for undo: the undone action's sequence
,  json_extract(detail, '$.response') AS "response_id" -- for flagged and changed: the response
,  json_extract(detail, '$.owner') AS "owner" -- the new owner, if it changed
,  json_extract(detail, '$.channel') AS "channel" -- for attempt and contact: phone, visit, email, chat
,  json_extract(detail, '$.result') AS "result" -- for attempt and contact: no-answer, voicemail, spoke, ...
,  json_extract(detail, '$.minutes') AS "minutes" -- for attempt and contact: duration, if recorded
,  json_extract(detail, '$.note') AS "note" -- what the person wrote
,  json_extract(detail, '$.outcome') AS "outcome" -- for close and amend: the outcome
,  json_extract(detail, '$.cause') AS "cause" -- for close and amend: root cause
,  json_extract(detail, '$.amount') AS "amount" -- for close and amend: money at stake or saved
,  json_extract(detail, '$.reference') AS "reference" -- for close: ticket, order, credit note
,  json_extract(detail, '$.credit') AS "credit" -- for close: departments and people who helped
,  coalesce(json_extract(detail, '$.may_quote'), 0) AS "may_quote" -- for close: 1 if quoting is allowed
,  detail AS "detail" -- the whole event as JSON, sufficient for replay
FROM case_event WHERE case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0);
CREATE VIEW v_commitment AS SELECT -- one row per commitment that was not undone
   case_number AS "case_number" -- case number
,  sequence AS "sequence" -- the event that recorded it
,  json_extract(detail, '$.note') AS "what" -- commitment text
,  json_extract(detail, '$.by') AS "by_whom" -- who recorded it
,  json_extract(detail, '$.keeper') AS "keeper" -- responsible person or group
,  strftime('%Y-%m-%dT%H:%M:%S', (at) / 1000000, 'unixepoch') || printf('.%03dZ', (at) / 1000 % 1000) AS "promised_at" -- when it was recorded
, at AS "promised_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (coalesce((SELECT json_extract(k.detail, '$.due') FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 19 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1), json_extract(detail, '$.due'))) / 1000000, 'unixepoch') || printf('.%03dZ', (coalesce((SELECT json_extract(k.detail, '$.due') FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 19 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1), json_extract(detail, '$.due'))) / 1000 % 1000) AS "due_at" -- due time, as last rescheduled
, coalesce((SELECT json_extract(k.detail, '$.due') FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 19 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1), json_extract(detail, '$.due')) AS "due_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', ((SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 13 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1)) / 1000000, 'unixepoch') || printf('.%03dZ', ((SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 13 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1)) / 1000 % 1000) AS "kept_at" -- completion time
, (SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 13 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1) AS "kept_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', ((SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 20 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1)) / 1000000, 'unixepoch') || printf('.%03dZ', ((SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 20 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1)) / 1000 % 1000) AS "declined_at" -- when it was declined
, (SELECT k.at FROM case_event k WHERE k.case_number = p.case_number AND k.kind = 20 AND json_extract(k.detail, '$.keeps') = p.sequence AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = k.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = k.sequence) ORDER BY k.sequence DESC LIMIT 1) AS "declined_at_us"
FROM case_event p WHERE p.kind IN (11, 12) AND case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0) AND NOT EXISTS (SELECT 1 FROM case_event u WHERE u.case_number = p.case_number AND u.kind = 7 AND json_extract(u.detail, '$.undoes') = p.sequence);
CREATE VIEW v_delivery AS SELECT -- one row per notification, recipient and channel
   number AS "number" -- as shown by closedloopctl deliveries
,  nullif(case_number, 0) AS "case_number" -- null: not about a case
,  epoch AS "epoch" -- escalation run, as in v_case
,  CASE WHEN rung >= 0 THEN rung END AS "rung" -- escalation step, from 0; null: an event notification
,  occurrence AS "occurrence" -- repetition of the step, from 0
,  sequence AS "event" -- case event that caused it
,  recipient AS "recipient" -- person ID, or channel:NAME
,  channel AS "channel" -- channel name
,  CASE why WHEN 0 THEN 'owner' WHEN 1 THEN 'manager' WHEN 2 THEN 'director' WHEN 3 THEN 'delegate' WHEN 4 THEN 'inform' WHEN 5 THEN 'group' WHEN 6 THEN 'person' WHEN 7 THEN 'field' WHEN 8 THEN 'channel' WHEN 9 THEN 'catch-all' WHEN 10 THEN 'customer' END AS "why" -- recipient's role in the case
,  CASE message WHEN 0 THEN 'alert' WHEN 1 THEN 'reminder' WHEN 2 THEN 'help-needed' WHEN 3 THEN 'help-told' WHEN 4 THEN 'window-missed' WHEN 5 THEN 'waiting-list' WHEN 6 THEN 'joined' WHEN 7 THEN 'reopened' WHEN 8 THEN 'claimed' WHEN 9 THEN 'contacted' WHEN 10 THEN 'closed' WHEN 11 THEN 'too-old' WHEN 12 THEN 'operator' WHEN 13 THEN 'test' WHEN 14 THEN 'did-you-meet' WHEN 15 THEN 'how-it-ended' WHEN 16 THEN 'commitment' WHEN 17 THEN 'commitment-due' WHEN 18 THEN 'commitment-settled' WHEN 19 THEN 'link' WHEN 20 THEN 'answer' WHEN 21 THEN 'changed' WHEN 22 THEN 'signal' WHEN 23 THEN 'no-second-call' WHEN 24 THEN 'handed-on' WHEN 25 THEN 'list' WHEN 26 THEN 'thanks' WHEN 27 THEN 'shift' WHEN 28 THEN 'digest' WHEN 29 THEN 'win-undone' WHEN 30 THEN 'appointment' WHEN 31 THEN 'improvement' WHEN 32 THEN 'resolution-due' WHEN 33 THEN 'unresolved' WHEN 34 THEN 'outcome-questioned' WHEN 35 THEN 'note' WHEN 36 THEN 'handed-over' WHEN 37 THEN 'customer-received' WHEN 38 THEN 'customer-tried' WHEN 39 THEN 'customer-appointment' WHEN 40 THEN 'customer-resolved' WHEN 41 THEN 'customer-cancelled' WHEN 42 THEN 'customer-update' WHEN 43 THEN 'customer-message' WHEN 44 THEN 'unanswered' WHEN 45 THEN 'sync' WHEN 46 THEN 'review' WHEN 47 THEN 'lost' WHEN 48 THEN 'outcome-check' WHEN 49 THEN 'alert-failed' WHEN 50 THEN 'loss-undone' END AS "message" -- alert, reminder, ...
,  CASE state WHEN 0 THEN 'pending' WHEN 1 THEN 'accepted' WHEN 2 THEN 'failed' WHEN 3 THEN 'dropped' END AS "state" -- pending; accepted; failed; dropped: the customer was reached, or another channel was faster
,  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "due_at" -- due time
, due_at AS "due_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (next_at) / 1000000, 'unixepoch') || printf('.%03dZ', (next_at) / 1000 % 1000) AS "next_at" -- next attempt, if pending
, next_at AS "next_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (first_tried_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_tried_at) / 1000 % 1000) AS "first_tried_at" -- first attempt
, first_tried_at AS "first_tried_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (ended_at) / 1000000, 'unixepoch') || printf('.%03dZ', (ended_at) / 1000 % 1000) AS "ended_at" -- when it was accepted, failed or dropped
, ended_at AS "ended_at_us"
,  attempts AS "attempts" -- number of attempts
,  code AS "code" -- last HTTP status or SMTP code; 0: none
,  detail AS "detail" -- receiver's last reply
,  late / 1000000 AS "late_seconds" -- how late its step was executed
,  fell_over AS "fell_over" -- 1: slow or failed, so the next channel was used too
,  note AS "note" -- other steps covered (JSON), an operator notification's text, or a list's kind
,  CASE hold WHEN 0 THEN 'no' WHEN 1 THEN 'no' WHEN 2 THEN 'storm' WHEN 3 THEN 'rate-limit' WHEN 4 THEN 'morning' END AS "held" -- reason for grouping: no, storm, rate-limit, morning
,  nullif(list, 0) AS "list" -- grouped notification whose result it shares; null: sent individually
,  CASE WHEN state = 1 THEN (ended_at - due_at) / 1000000 END AS "delay_seconds" -- from due time to acceptance
,  instead_of AS "instead_of" -- the absent original recipient
FROM delivery WHERE case_number NOT IN (SELECT case_number FROM drill WHERE case_number > 0);
CREATE VIEW v_dead_letter AS SELECT -- one row per dead letter
   number AS "number" -- as shown by closedloopctl dead-letters
,  topic AS "topic" -- position in Kafka
,  partition AS "partition" -- position in Kafka
,  record_offset AS "offset" -- position in Kafka
,  log AS "log" -- topic incarnation, as in v_offset
,  strftime('%Y-%m-%dT%H:%M:%S', (record_at) / 1000000, 'unixepoch') || printf('.%03dZ', (record_at) / 1000 % 1000) AS "record_at" -- Kafka timestamp
, record_at AS "record_at_us"
,  reason AS "reason" -- why it is unreadable
,  key AS "key" -- the original bytes
,  value AS "value" -- the original bytes
,  headers AS "headers" -- JSON array of name and base64 value
,  bytes AS "bytes" -- size of key, value and headers; 0 once purged
,  strftime('%Y-%m-%dT%H:%M:%S', (recorded_at) / 1000000, 'unixepoch') || printf('.%03dZ', (recorded_at) / 1000 % 1000) AS "recorded_at" -- storage time
, recorded_at AS "recorded_at_us"
,  CASE state WHEN 0 THEN 'kept' WHEN 1 THEN 'pending' WHEN 2 THEN 'published' WHEN 3 THEN 'replayed' WHEN 4 THEN 'left' END AS "state" -- kept: database only; pending, published: for the dead-letter topic; replayed; left: dismissed
FROM dead_letter;
CREATE VIEW v_offset AS SELECT -- one row per partition
   topic AS "topic" -- topic
,  partition AS "partition" -- partition
,  next_offset AS "next_offset" -- next record to process; -1 until you choose one after a move
,  generation AS "generation" -- incremented by each offset reset
,  nullif(anchor_offset, -1) AS "anchor_offset" -- last record read, if any
,  strftime('%Y-%m-%dT%H:%M:%S', (anchor_at) / 1000000, 'unixepoch') || printf('.%03dZ', (anchor_at) / 1000 % 1000) AS "anchor_at" -- its time
, anchor_at AS "anchor_at_us"
,  printf('%016x', anchor_hash) AS "anchor_hash" -- its hash, which reveals a recreated topic
,  log AS "log" -- topic incarnation: 0, incremented by each recreation
FROM kafka_offset;
CREATE VIEW v_anonymous AS SELECT -- flagged responses without a customer, which are only counted
   (SELECT text FROM name WHERE name.number = anonymous.source) AS "source" -- source name
,  nullif(territory, '') AS "territory" -- as in territories.csv; null: not listed
,  answers AS "answers" -- number of responses
,  strftime('%Y-%m-%dT%H:%M:%S', (first_at) / 1000000, 'unixepoch') || printf('.%03dZ', (first_at) / 1000 % 1000) AS "first_at" -- first counted
, first_at AS "first_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (last_at) / 1000000, 'unixepoch') || printf('.%03dZ', (last_at) / 1000 % 1000) AS "last_at" -- last counted
, last_at AS "last_at_us"
FROM anonymous;
CREATE VIEW v_silence AS SELECT -- one row per silence
   number AS "number" -- as shown by closedloopctl silences
,  CASE state WHEN 0 THEN 'runs' WHEN 1 THEN 'ends-soon' WHEN 2 THEN 'ending' WHEN 3 THEN 'over' END AS "state" -- runs; ends-soon: author reminded; ending: releasing its cases; over
,  rule AS "rule" -- filter; null: any
,  source AS "source" -- filter; null: any
,  territory AS "territory" -- filter; null: any
,  customer AS "customer" -- filter; null: any
,  unit AS "unit" -- filter; null: any
,  author AS "author" -- person ID
,  reason AS "reason" -- the author's reason
,  strftime('%Y-%m-%dT%H:%M:%S', (began_at) / 1000000, 'unixepoch') || printf('.%03dZ', (began_at) / 1000 % 1000) AS "began_at" -- start time
, began_at AS "began_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (ends_at) / 1000000, 'unixepoch') || printf('.%03dZ', (ends_at) / 1000 % 1000) AS "ends_at" -- end time
, ends_at AS "ends_at_us"
,  changed_by AS "changed_by" -- who last extended or ended it
FROM silence;
CREATE VIEW v_day AS SELECT -- one row per day and subject monitored by signals
   CASE kind WHEN 0 THEN 'source' WHEN 1 THEN 'territory' WHEN 2 THEN 'account' WHEN 3 THEN 'rule' WHEN 4 THEN 'unit' WHEN 5 THEN 'owner' WHEN 6 THEN 'cause' END AS "kind" -- source, territory, account, rule, unit, owner, cause
,  name AS "name" -- its name; for a territory, as in territories.csv
,  date(day * 86400, 'unixepoch') AS "day" -- in time_zone; for responses, by Kafka timestamp
,  answers AS "answers" -- responses; for a rule those matched, for a unit those classified
,  unhappy AS "unhappy" -- flagged responses; for a cause, the unit's live cases closed with it
,  messages AS "messages" -- an owner's alerts and reminders
,  acts AS "acts" -- an owner's recorded actions
FROM tally;
CREATE VIEW v_followed AS SELECT -- one row per period in which a pilot tracks a dissatisfied customer
   unit AS "unit" -- unit of the flagged response's owner; empty: none
,  date(day * 86400, 'unixepoch') AS "day" -- of that response, in time_zone
,  case_number AS "case_number" -- case opened or joined
,  CASE mode WHEN 0 THEN 'live' WHEN 1 THEN 'shadow' WHEN 2 THEN 'too-old' WHEN 3 THEN 'unit' WHEN 4 THEN 'control' END AS "mode" -- of that response, as in v_case
,  (SELECT text FROM name WHERE name.number = followed.source) AS "source" -- source name
,  strftime('%Y-%m-%dT%H:%M:%S', (asked_at) / 1000000, 'unixepoch') || printf('.%03dZ', (asked_at) / 1000 % 1000) AS "asked_at" -- submission time
, asked_at AS "asked_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (promised_at) / 1000000, 'unixepoch') || printf('.%03dZ', (promised_at) / 1000 % 1000) AS "promised_at" -- its deadline
, promised_at AS "promised_at_us"
,  strftime('%Y-%m-%dT%H:%M:%S', (ends_at) / 1000000, 'unixepoch') || printf('.%03dZ', (ends_at) / 1000 % 1000) AS "ends_at" -- end of the period; null: erased earlier
, ends_at AS "ends_at_us"
,  value AS "value" -- its field reports.value
,  strftime('%Y-%m-%dT%H:%M:%S', (reached_at) / 1000000, 'unixepoch') || printf('.%03dZ', (reached_at) / 1000 % 1000) AS "reached_at" -- next contact or agreed appointment, in any case
, reached_at AS "reached_at_us"
,  second_score AS "second_score" -- that source's first score after the deadline, 0 to 10
,  strftime('%Y-%m-%dT%H:%M:%S', (second_at) / 1000000, 'unixepoch') || printf('.%03dZ', (second_at) / 1000 % 1000) AS "second_at" -- its submission time
, second_at AS "second_at_us"
,  kept AS "kept" -- 0: churn recorded; 1: none; null: no pilot.left
,  minutes AS "minutes" -- duration of later contacts and attempts
,  untimed AS "untimed" -- number of those without a duration
FROM followed;
CREATE VIEW v_gap AS SELECT -- one row per range of unread records
   topic AS "topic" -- topic
,  partition AS "partition" -- partition
,  from_offset AS "from_offset" -- first unread offset
,  to_offset AS "to_offset" -- first offset after the gap
,  CASE why WHEN 0 THEN 'expired' WHEN 1 THEN 'skipped' END AS "why" -- expired: deleted by Kafka; skipped: by an operator
,  strftime('%Y-%m-%dT%H:%M:%S', (found_at) / 1000000, 'unixepoch') || printf('.%03dZ', (found_at) / 1000 % 1000) AS "found_at" -- when found or skipped
, found_at AS "found_at_us"
FROM kafka_gap;
CREATE VIEW v_digest AS SELECT -- one row per digest, without its content
   number AS "number" -- sequence number
,  reader AS "reader" -- recipient ID
,  CASE kind WHEN 0 THEN 'week' WHEN 1 THEN 'month' WHEN 2 THEN 'first' END AS "kind" -- week, month, first
,  date(end_day * 86400, 'unixepoch') AS "end_day" -- day after the period
,  is_asked_for AS "is_asked_for" -- 1: by `closedloopctl digest send`
,  strftime('%Y-%m-%dT%H:%M:%S', (due_at) / 1000000, 'unixepoch') || printf('.%03dZ', (due_at) / 1000 % 1000) AS "due_at" -- due time
, due_at AS "due_at_us"
,  CASE rating WHEN 0 THEN 'none' WHEN 1 THEN 'useful' WHEN 2 THEN 'not-useful' WHEN 3 THEN 'opened' END AS "rating" -- useful, not-useful; else opened, by a read receipt; or none
FROM digest;
CREATE VIEW v_score AS SELECT -- daily score counts over all responses; sum the rows
   date(day * 86400, 'unixepoch') AS "day" -- day of submission, in time_zone
,  source AS "source" -- source name
,  nullif(unit, '') AS "unit" -- the routed owner's unit
,  nullif(territory, '') AS "territory" -- as in the response; if anonymous, as in territories.csv
,  nullif(department, '') AS "department" -- as in the response
,  responses AS "responses" -- responses with at least one score
,  nps_9 + nps_10 AS "promoters" -- NPS 9 or 10
,  nps_7 + nps_8 AS "passives" -- NPS 7 or 8
,  nps_0 + nps_1 + nps_2 + nps_3 + nps_4 + nps_5 + nps_6 AS "detractors" -- NPS 0 to 6
,  csat_0 + csat_1 + csat_2 + csat_3 + csat_4 + csat_5 + csat_6 + csat_7 + csat_8 + csat_9 + csat_10 AS "csat_responses" -- responses with a CSAT score
,  csat_8 + csat_9 + csat_10 AS "csat_satisfied" -- those in the scale's top quarter
,  ces_0 + ces_1 + ces_2 + ces_3 + ces_4 + ces_5 + ces_6 + ces_7 + ces_8 + ces_9 + ces_10 AS "ces_responses" -- responses with a CES score
,  ces_sum AS "ces_total" -- sum of their scores, rescaled to 0..1
FROM score;
COMMIT;
