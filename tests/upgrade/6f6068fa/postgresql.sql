SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.absence (
    number bigint NOT NULL,
    person text NOT NULL COLLATE pg_catalog."C",
    from_at bigint NOT NULL,
    until_at bigint NOT NULL,
    delegate text COLLATE pg_catalog."C",
    origin text COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
CREATE TABLE public.address_lost (
    channel text NOT NULL COLLATE pg_catalog."C",
    recipient text NOT NULL COLLATE pg_catalog."C",
    disabled_at bigint,
    reason text COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
CREATE TABLE public.ageing (
    number bigint NOT NULL,
    kind bigint NOT NULL,
    source text NOT NULL COLLATE pg_catalog."C",
    since bigint
)
WITH (vacuum_truncate=off, fillfactor='90', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='50000', vacuum_index_cleanup='on', autovacuum_vacuum_cost_limit='2000');
CREATE TABLE public.anonymous (
    source bigint NOT NULL,
    territory text NOT NULL COLLATE pg_catalog."C",
    answers bigint NOT NULL,
    first_at bigint,
    last_at bigint
)
WITH (vacuum_truncate=off, fillfactor='50');
CREATE TABLE public.audit (
    source text NOT NULL COLLATE pg_catalog."C",
    configured_at bigint NOT NULL,
    audited_at bigint,
    resume_at bigint NOT NULL,
    dismissed_at bigint,
    warnings bigint NOT NULL,
    dismissed bigint NOT NULL,
    warning text COLLATE pg_catalog."C",
    error text COLLATE pg_catalog."C",
    topic text COLLATE pg_catalog."C",
    settings bigint DEFAULT 0 NOT NULL,
    changed_at bigint,
    learnt_at bigint
)
WITH (vacuum_truncate=off);
CREATE TABLE public.audit_finding (
    source text NOT NULL COLLATE pg_catalog."C",
    partition bigint NOT NULL,
    record_offset bigint NOT NULL,
    item bigint NOT NULL,
    record_at bigint NOT NULL,
    reason bigint NOT NULL,
    state bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.audit_offset (
    topic text NOT NULL COLLATE pg_catalog."C",
    partition bigint NOT NULL,
    log bigint NOT NULL,
    audited_to bigint NOT NULL,
    dismissed_to bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.audit_share (
    source text NOT NULL COLLATE pg_catalog."C",
    sign bigint NOT NULL,
    count bigint NOT NULL,
    base bigint NOT NULL,
    found bigint NOT NULL,
    accepted bigint NOT NULL,
    accepted_at bigint,
    kinds bigint DEFAULT 0 NOT NULL,
    hours bigint DEFAULT 0 NOT NULL,
    accepted_kinds bigint DEFAULT 0 NOT NULL,
    raised_kinds bigint DEFAULT 0 NOT NULL,
    raised_count bigint DEFAULT 0 NOT NULL,
    raised_from bigint,
    raised_until bigint
)
WITH (vacuum_truncate=off);
CREATE TABLE public.case_event (
    case_number bigint NOT NULL,
    sequence bigint NOT NULL,
    kind bigint NOT NULL,
    at bigint NOT NULL,
    act_key text COLLATE pg_catalog."C",
    detail text NOT NULL COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
ALTER TABLE ONLY public.case_event ALTER COLUMN act_key SET STATISTICS 0;
ALTER TABLE ONLY public.case_event ALTER COLUMN detail SET STATISTICS 0;
CREATE TABLE public.cases (
    number bigint NOT NULL,
    id bytea NOT NULL,
    source bigint NOT NULL,
    customer text COLLATE pg_catalog."C",
    territory text COLLATE pg_catalog."C",
    rule text COLLATE pg_catalog."C",
    policy bigint,
    opened_at bigint,
    state bigint NOT NULL,
    mode bigint NOT NULL,
    severity bigint NOT NULL,
    epoch bigint NOT NULL,
    sequence bigint NOT NULL,
    owner text COLLATE pg_catalog."C",
    owner_is_group bigint NOT NULL,
    submitted_at bigint,
    window_ends_at bigint,
    told_at bigint,
    paused_until bigint,
    attempts bigint NOT NULL,
    last_attempt_at bigint,
    last_attempt_result text COLLATE pg_catalog."C",
    last_attempt_channel text COLLATE pg_catalog."C",
    level bigint NOT NULL,
    responses bigint NOT NULL,
    first_contact_at bigint,
    contacted_at bigint,
    closed_at bigint,
    outcome text COLLATE pg_catalog."C",
    cause text COLLATE pg_catalog."C",
    is_held bigint NOT NULL,
    due_at bigint,
    steps text COLLATE pg_catalog."C",
    attempts_apart bigint DEFAULT 0 NOT NULL,
    apart_until bigint,
    news_at bigint,
    follow_ups text COLLATE pg_catalog."C",
    ladder_at bigint,
    silence bigint DEFAULT 0 NOT NULL,
    silenced_until bigint,
    is_drill bigint DEFAULT 0 NOT NULL,
    account bigint DEFAULT 0 NOT NULL,
    cover bigint DEFAULT 0 NOT NULL,
    cover_of text COLLATE pg_catalog."C",
    forgotten_at bigint,
    unit text COLLATE pg_catalog."C",
    first_mode bigint DEFAULT 0 NOT NULL,
    is_woken bigint DEFAULT 0 NOT NULL,
    asked_at bigint,
    promised_at bigint,
    rep text COLLATE pg_catalog."C",
    rep_unit text COLLATE pg_catalog."C",
    department text COLLATE pg_catalog."C",
    value double precision,
    score double precision,
    amount double precision,
    our_delay bigint DEFAULT 0 NOT NULL,
    is_told bigint DEFAULT 0 NOT NULL,
    worked double precision,
    second_score double precision,
    second_at bigint,
    sampled_at bigint,
    confirmation bigint,
    recheck_at bigint DEFAULT 0 NOT NULL,
    is_corrected bigint DEFAULT 0 NOT NULL,
    lacks_time bigint DEFAULT 0 NOT NULL,
    deadlines text COLLATE pg_catalog."C",
    has_tasks bigint DEFAULT 0 NOT NULL,
    appointments bigint DEFAULT 0 NOT NULL,
    retry_at bigint,
    unread_note bigint DEFAULT 0 NOT NULL,
    informs_customer bigint DEFAULT 0 NOT NULL,
    resolve_by_policy bigint,
    agreed_at bigint,
    agreed_until bigint,
    resolve_by bigint,
    customer_view bigint DEFAULT 0 NOT NULL,
    customer_asked_at bigint,
    value_repeats bigint DEFAULT 0 NOT NULL,
    resolutions text COLLATE pg_catalog."C",
    notice_from bigint,
    erasure_value double precision,
    erased_loss_at bigint,
    erased_loss_from bigint,
    erased_loss double precision,
    revenue_group bigint DEFAULT 0 NOT NULL,
    is_history bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate=off, fillfactor='90', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='50000', vacuum_index_cleanup='on', autovacuum_vacuum_cost_limit='2000');
ALTER TABLE ONLY public.cases ALTER COLUMN customer SET STATISTICS 0;
ALTER TABLE ONLY public.cases ALTER COLUMN cause SET STATISTICS 0;
ALTER TABLE ONLY public.cases ALTER COLUMN follow_ups SET STATISTICS 0;
ALTER TABLE ONLY public.cases ALTER COLUMN account SET STATISTICS 0;
CREATE TABLE public.channel_state (
    name text NOT NULL COLLATE pg_catalog."C",
    failing_since bigint,
    again_at bigint,
    detail text COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
CREATE TABLE public.counted_ids (
    "position" bigint NOT NULL,
    entries bytea NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.customer_log (
    number bigint NOT NULL,
    address text NOT NULL COLLATE pg_catalog."C",
    kind bigint NOT NULL,
    at bigint NOT NULL,
    case_number bigint NOT NULL,
    delivery bigint NOT NULL,
    text text COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
ALTER TABLE ONLY public.customer_log ALTER COLUMN address SET STATISTICS 0;
ALTER TABLE ONLY public.customer_log ALTER COLUMN text SET STATISTICS 0;
CREATE TABLE public.dead_letter (
    number bigint NOT NULL,
    topic text NOT NULL COLLATE pg_catalog."C",
    partition bigint NOT NULL,
    record_offset bigint NOT NULL,
    record_at bigint,
    reason text NOT NULL COLLATE pg_catalog."C",
    key bytea,
    value bytea,
    headers text COLLATE pg_catalog."C",
    recorded_at bigint,
    state bigint NOT NULL,
    bytes bigint NOT NULL,
    log bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate=off);
ALTER TABLE ONLY public.dead_letter ALTER COLUMN reason SET STATISTICS 0;
ALTER TABLE ONLY public.dead_letter ALTER COLUMN key SET STATISTICS 0;
ALTER TABLE ONLY public.dead_letter ALTER COLUMN value SET STATISTICS 0;
ALTER TABLE ONLY public.dead_letter ALTER COLUMN headers SET STATISTICS 0;
CREATE TABLE public.delivery (
    number bigint NOT NULL,
    case_number bigint NOT NULL,
    epoch bigint NOT NULL,
    rung bigint NOT NULL,
    occurrence bigint NOT NULL,
    sequence bigint NOT NULL,
    recipient text NOT NULL COLLATE pg_catalog."C",
    channel text NOT NULL COLLATE pg_catalog."C",
    why bigint NOT NULL,
    message bigint NOT NULL,
    state bigint NOT NULL,
    due_at bigint,
    next_at bigint,
    first_tried_at bigint,
    ended_at bigint,
    attempts bigint NOT NULL,
    code bigint NOT NULL,
    detail text COLLATE pg_catalog."C",
    late bigint NOT NULL,
    fell_over bigint NOT NULL,
    note text COLLATE pg_catalog."C",
    language text COLLATE pg_catalog."C",
    receipt text COLLATE pg_catalog."C",
    changes text COLLATE pg_catalog."C",
    instead_of text COLLATE pg_catalog."C",
    hold bigint DEFAULT 0 NOT NULL,
    list bigint DEFAULT 0 NOT NULL,
    rank bigint DEFAULT 0 NOT NULL,
    obstacle bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate=off, fillfactor='90', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='50000', vacuum_index_cleanup='on', autovacuum_vacuum_cost_limit='2000');
ALTER TABLE ONLY public.delivery ALTER COLUMN detail SET STATISTICS 0;
ALTER TABLE ONLY public.delivery ALTER COLUMN note SET STATISTICS 0;
CREATE TABLE public.digest (
    number bigint NOT NULL,
    reader text NOT NULL COLLATE pg_catalog."C",
    kind bigint NOT NULL,
    end_day bigint NOT NULL,
    is_asked_for bigint NOT NULL,
    due_at bigint NOT NULL,
    rating bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.discarded (
    mark text NOT NULL COLLATE pg_catalog."C",
    record_at bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.discontinuity (
    number bigint NOT NULL,
    kind bigint NOT NULL,
    at bigint NOT NULL,
    since bigint,
    topic text COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
CREATE TABLE public.drill (
    number bigint NOT NULL,
    began_at bigint NOT NULL,
    read_at bigint,
    told_at bigint,
    ends_at bigint NOT NULL,
    case_number bigint NOT NULL,
    fault text COLLATE pg_catalog."C",
    is_over bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.figure (
    one bigint NOT NULL,
    cases_open bigint NOT NULL,
    cases_contacted bigint NOT NULL,
    cases_closed bigint NOT NULL,
    deliveries_pending bigint NOT NULL,
    deliveries_failed bigint NOT NULL,
    dead_letters bigint NOT NULL,
    dead_letter_bytes bigint NOT NULL,
    overdue bigint NOT NULL,
    overdue_at bigint,
    CONSTRAINT figure_one_check CHECK ((one = 1))
)
WITH (vacuum_truncate=off, fillfactor='50');
CREATE TABLE public.followed (
    unit text NOT NULL COLLATE pg_catalog."C",
    day bigint NOT NULL,
    case_number bigint NOT NULL,
    mode bigint NOT NULL,
    source bigint NOT NULL,
    asked_at bigint NOT NULL,
    promised_at bigint NOT NULL,
    ends_at bigint,
    value double precision,
    reached_at bigint,
    second_score double precision,
    second_at bigint,
    kept double precision,
    minutes bigint NOT NULL,
    untimed bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.forgetting (
    one bigint NOT NULL,
    last_case bigint NOT NULL,
    last_letter bigint NOT NULL,
    round_at bigint,
    asked_at bigint,
    CONSTRAINT forgetting_one_check CHECK ((one = 1))
)
WITH (vacuum_truncate=off);
CREATE TABLE public.forgotten (
    mark text NOT NULL COLLATE pg_catalog."C",
    at bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.funnel (
    hour bigint NOT NULL,
    stage text NOT NULL COLLATE pg_catalog."C",
    count bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.gate (
    recipient text NOT NULL COLLATE pg_catalog."C",
    channel text NOT NULL COLLATE pg_catalog."C",
    kind bigint NOT NULL,
    passed_at bigint,
    list bigint NOT NULL
)
WITH (vacuum_truncate=off, fillfactor='50');
CREATE TABLE public.improvement (
    number bigint NOT NULL,
    version bigint NOT NULL,
    state bigint NOT NULL,
    title text NOT NULL COLLATE pg_catalog."C",
    owner text NOT NULL COLLATE pg_catalog."C",
    department text COLLATE pg_catalog."C",
    notes text COLLATE pg_catalog."C",
    cause text COLLATE pg_catalog."C",
    topic text COLLATE pg_catalog."C",
    unit text COLLATE pg_catalog."C",
    due_day bigint NOT NULL,
    done_day bigint NOT NULL,
    created_by text COLLATE pg_catalog."C",
    created_at bigint NOT NULL,
    closed_at bigint,
    remind_at bigint
)
WITH (vacuum_truncate=off);
CREATE TABLE public.instance (
    id bigint NOT NULL,
    seat bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    version text NOT NULL COLLATE pg_catalog."C",
    config text COLLATE pg_catalog."C",
    state text COLLATE pg_catalog."C",
    started_at bigint NOT NULL,
    seen_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    heard bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.kafka_attempt (
    topic text NOT NULL COLLATE pg_catalog."C",
    partition bigint NOT NULL,
    record_offset bigint NOT NULL,
    deaths bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.kafka_event (
    number bigint NOT NULL,
    case_number bigint NOT NULL,
    sequence bigint NOT NULL,
    type text NOT NULL COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
CREATE TABLE public.kafka_gap (
    number bigint NOT NULL,
    topic text NOT NULL COLLATE pg_catalog."C",
    partition bigint NOT NULL,
    from_offset bigint NOT NULL,
    to_offset bigint NOT NULL,
    why bigint NOT NULL,
    found_at bigint
)
WITH (vacuum_truncate=off);
CREATE TABLE public.kafka_offset (
    topic text NOT NULL COLLATE pg_catalog."C",
    partition bigint NOT NULL,
    next_offset bigint NOT NULL,
    generation bigint NOT NULL,
    anchor_offset bigint NOT NULL,
    anchor_at bigint,
    anchor_hash bigint NOT NULL,
    log bigint DEFAULT 0 NOT NULL,
    run_from bigint DEFAULT 0 NOT NULL,
    counted_from bigint DEFAULT 0 NOT NULL,
    counted_until bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate=off, fillfactor='50');
CREATE TABLE public.lease (
    name text NOT NULL COLLATE pg_catalog."C",
    instance bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.meta (
    key text NOT NULL COLLATE pg_catalog."C",
    value text NOT NULL COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
CREATE TABLE public.name (
    number bigint NOT NULL,
    text text NOT NULL COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
CREATE TABLE public.news (
    sequence bigint NOT NULL,
    instance bigint NOT NULL,
    items text NOT NULL COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
CREATE TABLE public.offset_mark (
    topic text NOT NULL COLLATE pg_catalog."C",
    partition bigint NOT NULL,
    at bigint NOT NULL,
    next_offset bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.passed (
    recipient text NOT NULL COLLATE pg_catalog."C",
    at bigint NOT NULL,
    occurrence bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.policy (
    number bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL,
    kept_at bigint,
    text text NOT NULL COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
CREATE TABLE public.poll (
    topic text NOT NULL COLLATE pg_catalog."C",
    query_hash bigint NOT NULL,
    cursor_at bigint NOT NULL,
    created_at bigint NOT NULL,
    polled_at bigint,
    retry_at bigint,
    failing_since bigint,
    error text COLLATE pg_catalog."C",
    restore bigint NOT NULL,
    produced bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.poll_item (
    item bigint NOT NULL,
    digest bigint NOT NULL,
    seen_at bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.problem_log (
    name text NOT NULL COLLATE pg_catalog."C",
    subject text NOT NULL COLLATE pg_catalog."C",
    item text NOT NULL COLLATE pg_catalog."C",
    kind text COLLATE pg_catalog."C",
    detail text COLLATE pg_catalog."C",
    level bigint NOT NULL,
    since bigint,
    notified_at bigint,
    ended_at bigint
)
WITH (vacuum_truncate=off);
CREATE TABLE public.promoter (
    number bigint NOT NULL,
    source bigint NOT NULL,
    customer text NOT NULL COLLATE pg_catalog."C",
    response_id text NOT NULL COLLATE pg_catalog."C",
    topic bigint NOT NULL,
    partition bigint NOT NULL,
    record_offset bigint NOT NULL,
    submitted_at bigint NOT NULL,
    thanked_at bigint,
    fields text COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
ALTER TABLE ONLY public.promoter ALTER COLUMN customer SET STATISTICS 0;
ALTER TABLE ONLY public.promoter ALTER COLUMN response_id SET STATISTICS 0;
ALTER TABLE ONLY public.promoter ALTER COLUMN fields SET STATISTICS 0;
CREATE TABLE public.quotation (
    case_number bigint NOT NULL,
    channel text NOT NULL COLLATE pg_catalog."C",
    sequence bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.response (
    number bigint NOT NULL,
    case_number bigint NOT NULL,
    source bigint NOT NULL,
    response_id text NOT NULL COLLATE pg_catalog."C",
    topic bigint NOT NULL,
    partition bigint NOT NULL,
    record_offset bigint NOT NULL,
    record_at bigint,
    submitted_at bigint,
    recorded_at bigint,
    submitted_note bigint NOT NULL,
    fields text COLLATE pg_catalog."C",
    trail text COLLATE pg_catalog."C",
    traceparent text COLLATE pg_catalog."C",
    log bigint DEFAULT 0 NOT NULL,
    settles_at bigint,
    changed_at bigint,
    changes bigint DEFAULT 0 NOT NULL,
    is_withdrawn bigint DEFAULT 0 NOT NULL,
    item bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate=off);
ALTER TABLE ONLY public.response ALTER COLUMN response_id SET STATISTICS 0;
ALTER TABLE ONLY public.response ALTER COLUMN fields SET STATISTICS 0;
ALTER TABLE ONLY public.response ALTER COLUMN trail SET STATISTICS 0;
ALTER TABLE ONLY public.response ALTER COLUMN traceparent SET STATISTICS 0;
CREATE TABLE public.review (
    number bigint NOT NULL,
    source bigint NOT NULL,
    response_id text NOT NULL COLLATE pg_catalog."C",
    customer text NOT NULL COLLATE pg_catalog."C",
    topic bigint NOT NULL,
    partition bigint NOT NULL,
    record_offset bigint NOT NULL,
    log bigint NOT NULL,
    item bigint NOT NULL,
    record_at bigint,
    submitted_at bigint NOT NULL,
    submitted_note bigint NOT NULL,
    fields text NOT NULL COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
ALTER TABLE ONLY public.review ALTER COLUMN response_id SET STATISTICS 0;
ALTER TABLE ONLY public.review ALTER COLUMN customer SET STATISTICS 0;
ALTER TABLE ONLY public.review ALTER COLUMN fields SET STATISTICS 0;
CREATE TABLE public.rule_history (
    number bigint NOT NULL,
    since bigint NOT NULL,
    settings text NOT NULL COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
CREATE TABLE public.score (
    day bigint NOT NULL,
    source text NOT NULL COLLATE pg_catalog."C",
    unit text NOT NULL COLLATE pg_catalog."C",
    owner text NOT NULL COLLATE pg_catalog."C",
    territory text NOT NULL COLLATE pg_catalog."C",
    department text NOT NULL COLLATE pg_catalog."C",
    responses bigint NOT NULL,
    nps_0 bigint NOT NULL,
    nps_1 bigint NOT NULL,
    nps_2 bigint NOT NULL,
    nps_3 bigint NOT NULL,
    nps_4 bigint NOT NULL,
    nps_5 bigint NOT NULL,
    nps_6 bigint NOT NULL,
    nps_7 bigint NOT NULL,
    nps_8 bigint NOT NULL,
    nps_9 bigint NOT NULL,
    nps_10 bigint NOT NULL,
    nps_sum double precision NOT NULL,
    nps_squares double precision NOT NULL,
    csat_0 bigint NOT NULL,
    csat_1 bigint NOT NULL,
    csat_2 bigint NOT NULL,
    csat_3 bigint NOT NULL,
    csat_4 bigint NOT NULL,
    csat_5 bigint NOT NULL,
    csat_6 bigint NOT NULL,
    csat_7 bigint NOT NULL,
    csat_8 bigint NOT NULL,
    csat_9 bigint NOT NULL,
    csat_10 bigint NOT NULL,
    csat_sum double precision NOT NULL,
    csat_squares double precision NOT NULL,
    ces_0 bigint NOT NULL,
    ces_1 bigint NOT NULL,
    ces_2 bigint NOT NULL,
    ces_3 bigint NOT NULL,
    ces_4 bigint NOT NULL,
    ces_5 bigint NOT NULL,
    ces_6 bigint NOT NULL,
    ces_7 bigint NOT NULL,
    ces_8 bigint NOT NULL,
    ces_9 bigint NOT NULL,
    ces_10 bigint NOT NULL,
    ces_sum double precision NOT NULL,
    ces_squares double precision NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.score_version (
    mark text NOT NULL COLLATE pg_catalog."C",
    day bigint NOT NULL,
    source text NOT NULL COLLATE pg_catalog."C",
    unit text NOT NULL COLLATE pg_catalog."C",
    owner text NOT NULL COLLATE pg_catalog."C",
    territory text NOT NULL COLLATE pg_catalog."C",
    department text NOT NULL COLLATE pg_catalog."C",
    nps double precision,
    csat double precision,
    ces double precision,
    given_at bigint,
    record_at bigint,
    edited_at bigint,
    editable_until bigint NOT NULL,
    is_complete bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.shift (
    unit text NOT NULL COLLATE pg_catalog."C",
    case_number bigint NOT NULL,
    cause text COLLATE pg_catalog."C",
    first_day bigint NOT NULL,
    last_day bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.signal (
    kind bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    day bigint NOT NULL,
    words text NOT NULL COLLATE pg_catalog."C",
    is_told bigint DEFAULT 0 NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.silence (
    number bigint NOT NULL,
    state bigint NOT NULL,
    rule text COLLATE pg_catalog."C",
    source text COLLATE pg_catalog."C",
    territory text COLLATE pg_catalog."C",
    customer text COLLATE pg_catalog."C",
    unit text COLLATE pg_catalog."C",
    severity bigint NOT NULL,
    author text NOT NULL COLLATE pg_catalog."C",
    reason text COLLATE pg_catalog."C",
    began_at bigint NOT NULL,
    remind_at bigint NOT NULL,
    ends_at bigint NOT NULL,
    changed_by text COLLATE pg_catalog."C"
)
WITH (vacuum_truncate=off);
ALTER TABLE ONLY public.silence ALTER COLUMN customer SET STATISTICS 0;
ALTER TABLE ONLY public.silence ALTER COLUMN reason SET STATISTICS 0;
CREATE TABLE public.source_day (
    source text NOT NULL COLLATE pg_catalog."C",
    day bigint NOT NULL,
    records bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.sweep (
    list bigint NOT NULL,
    state bigint NOT NULL,
    after_entry bigint NOT NULL
)
WITH (vacuum_truncate=off);
CREATE TABLE public.tally (
    kind bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    day bigint NOT NULL,
    answers bigint NOT NULL,
    unhappy bigint NOT NULL,
    messages bigint NOT NULL,
    acts bigint NOT NULL
)
WITH (vacuum_truncate=off, fillfactor='50');
CREATE TABLE public.turn (
    one bigint NOT NULL,
    number bigint NOT NULL,
    last_event bigint NOT NULL,
    schema_version bigint NOT NULL,
    views_hash bigint NOT NULL,
    CONSTRAINT turn_one_check CHECK ((one = 1))
)
WITH (vacuum_truncate=off);
CREATE TABLE public.turn_writer (
    writer bigint NOT NULL,
    ticket bigint NOT NULL,
    at timestamp with time zone NOT NULL
)
WITH (fillfactor='50', vacuum_truncate=off);
CREATE VIEW public.v_anonymous AS
 SELECT ( SELECT name.text
           FROM public.name
          WHERE (name.number = anonymous.source)) AS source,
    NULLIF(anonymous.territory, ''::text) AS territory,
    anonymous.answers,
        CASE
            WHEN (anonymous.first_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((anonymous.first_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS first_at,
    anonymous.first_at AS first_at_us,
        CASE
            WHEN (anonymous.last_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((anonymous.last_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS last_at,
    anonymous.last_at AS last_at_us
   FROM public.anonymous;
COMMENT ON VIEW public.v_anonymous IS 'flagged responses without a customer, which are only counted';
COMMENT ON COLUMN public.v_anonymous.source IS 'source name';
COMMENT ON COLUMN public.v_anonymous.territory IS 'as in territories.csv; null: not listed';
COMMENT ON COLUMN public.v_anonymous.answers IS 'number of responses';
COMMENT ON COLUMN public.v_anonymous.first_at IS 'first counted';
COMMENT ON COLUMN public.v_anonymous.last_at IS 'last counted';
CREATE VIEW public.v_case AS
 SELECT cases.number,
    ((encode(cases.id, 'hex'::text))::uuid)::text AS id,
        CASE cases.state
            WHEN 0 THEN 'new'::text
            WHEN 1 THEN 'open'::text
            WHEN 2 THEN 'contacted'::text
            WHEN 3 THEN 'closed'::text
            ELSE NULL::text
        END AS state,
        CASE cases.mode
            WHEN 0 THEN 'live'::text
            WHEN 1 THEN 'shadow'::text
            WHEN 2 THEN 'too-old'::text
            WHEN 3 THEN 'unit'::text
            WHEN 4 THEN 'control'::text
            ELSE NULL::text
        END AS mode,
        CASE cases.severity
            WHEN 0 THEN 'low'::text
            WHEN 1 THEN 'normal'::text
            WHEN 2 THEN 'high'::text
            WHEN 3 THEN 'critical'::text
            ELSE NULL::text
        END AS severity,
    ( SELECT name.text
           FROM public.name
          WHERE (name.number = cases.source)) AS source,
    cases.customer,
    cases.territory,
    cases.unit,
    cases.rule,
    ( SELECT policy.name
           FROM public.policy
          WHERE (policy.number = cases.policy)) AS policy,
    ( SELECT policy.version
           FROM public.policy
          WHERE (policy.number = cases.policy)) AS policy_version,
    cases.owner,
    cases.owner_is_group,
        CASE
            WHEN (cases.submitted_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.submitted_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS submitted_at,
    cases.submitted_at AS submitted_at_us,
        CASE
            WHEN (cases.opened_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.opened_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS opened_at,
    cases.opened_at AS opened_at_us,
        CASE
            WHEN (cases.window_ends_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.window_ends_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS window_ends_at,
    cases.window_ends_at AS window_ends_at_us,
        CASE
            WHEN (COALESCE(cases.told_at, ( SELECT min(delivery.ended_at) AS min
               FROM public.delivery
              WHERE ((delivery.case_number = cases.number) AND (delivery.epoch = cases.epoch) AND (delivery.message = 0) AND (delivery.why = 0) AND (delivery.state = 1)))) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((COALESCE(cases.told_at, ( SELECT min(delivery.ended_at) AS min
               FROM public.delivery
              WHERE ((delivery.case_number = cases.number) AND (delivery.epoch = cases.epoch) AND (delivery.message = 0) AND (delivery.why = 0) AND (delivery.state = 1)))) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS told_at,
    COALESCE(cases.told_at, ( SELECT min(delivery.ended_at) AS min
           FROM public.delivery
          WHERE ((delivery.case_number = cases.number) AND (delivery.epoch = cases.epoch) AND (delivery.message = 0) AND (delivery.why = 0) AND (delivery.state = 1)))) AS told_at_us,
        CASE
            WHEN (cases.contacted_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.contacted_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS contacted_at,
    cases.contacted_at AS contacted_at_us,
        CASE
            WHEN (cases.closed_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.closed_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS closed_at,
    cases.closed_at AS closed_at_us,
        CASE
            WHEN (cases.first_contact_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.first_contact_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS first_contact_at,
    cases.first_contact_at AS first_contact_at_us,
    ((cases.contacted_at - cases.submitted_at) / 1000000) AS seconds_to_contact,
        CASE
            WHEN ((cases.mode <> 2) OR (cases.is_history = 0)) THEN ((COALESCE(cases.agreed_at, cases.contacted_at) <= cases.window_ends_at))::integer
            ELSE NULL::integer
        END AS is_in_time,
    cases.attempts,
        CASE
            WHEN (cases.last_attempt_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.last_attempt_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS last_attempt_at,
    cases.last_attempt_at AS last_attempt_at_us,
    cases.last_attempt_channel,
    cases.last_attempt_result,
    cases.attempts_apart,
        CASE
            WHEN (cases.apart_until < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.apart_until / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS apart_until,
    cases.apart_until AS apart_until_us,
        CASE
            WHEN (cases.paused_until < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.paused_until / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS paused_until,
    cases.paused_until AS paused_until_us,
    cases.level,
    cases.responses,
    cases.epoch,
    cases.sequence AS events,
    cases.outcome,
    cases.cause,
        CASE
            WHEN (cases.due_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.due_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS next_step_at,
    cases.due_at AS next_step_at_us,
    cases.is_held,
    NULLIF(cases.silence, 0) AS silence,
        CASE
            WHEN (cases.silenced_until < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.silenced_until / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS silenced_until,
    cases.silenced_until AS silenced_until_us,
        CASE
            WHEN (cases.forgotten_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.forgotten_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS forgotten_at,
    cases.forgotten_at AS forgotten_at_us,
    cases.cover_of AS taken_over_from,
        CASE
            WHEN (cases.agreed_until < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.agreed_until / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS agreed_until,
    cases.agreed_until AS agreed_until_us,
        CASE
            WHEN (cases.resolve_by < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((cases.resolve_by / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS resolve_by,
    cases.resolve_by AS resolve_by_us,
    (NULLIF(cases.customer_view, 0) - 1) AS customer_confirmed
   FROM public.cases
  WHERE (cases.is_drill = 0);
COMMENT ON VIEW public.v_case IS 'one row per case';
COMMENT ON COLUMN public.v_case.number IS 'case number';
COMMENT ON COLUMN public.v_case.id IS 'UUID; unchanged by a restore';
COMMENT ON COLUMN public.v_case.state IS 'open, contacted or closed';
COMMENT ON COLUMN public.v_case.mode IS 'the route''s live, shadow or control; too-old: older than max_age; unit: opened by a control chart';
COMMENT ON COLUMN public.v_case.severity IS 'low, normal, high, critical: the highest of its responses';
COMMENT ON COLUMN public.v_case.source IS 'source name';
COMMENT ON COLUMN public.v_case.customer IS 'customer ID; null: anonymous or erased';
COMMENT ON COLUMN public.v_case.territory IS 'territory of the first response';
COMMENT ON COLUMN public.v_case.unit IS 'the affected unit, if mode is unit';
COMMENT ON COLUMN public.v_case.rule IS 'rule that flagged the first response';
COMMENT ON COLUMN public.v_case.policy IS 'strictest policy of its responses';
COMMENT ON COLUMN public.v_case.policy_version IS 'policy version in use';
COMMENT ON COLUMN public.v_case.owner IS 'person or group ID';
COMMENT ON COLUMN public.v_case.owner_is_group IS '1: a group''s unclaimed case';
COMMENT ON COLUMN public.v_case.submitted_at IS 'submission time; after reopening, the latest';
COMMENT ON COLUMN public.v_case.opened_at IS 'first opening';
COMMENT ON COLUMN public.v_case.window_ends_at IS 'response deadline';
COMMENT ON COLUMN public.v_case.told_at IS 'delivery of the owner''s alert';
COMMENT ON COLUMN public.v_case.contacted_at IS 'contact since the last opening';
COMMENT ON COLUMN public.v_case.closed_at IS 'closing time';
COMMENT ON COLUMN public.v_case.first_contact_at IS 'first contact';
COMMENT ON COLUMN public.v_case.seconds_to_contact IS 'elapsed time from response to contact';
COMMENT ON COLUMN public.v_case.is_in_time IS '1: reached, or an appointment agreed, by the deadline; null: neither yet, or history';
COMMENT ON COLUMN public.v_case.attempts IS 'unsuccessful attempts since the last opening';
COMMENT ON COLUMN public.v_case.last_attempt_at IS 'latest attempt';
COMMENT ON COLUMN public.v_case.last_attempt_channel IS 'phone, visit, email, chat';
COMMENT ON COLUMN public.v_case.last_attempt_result IS 'no-answer, voicemail, bounced, ...';
COMMENT ON COLUMN public.v_case.attempts_apart IS 'attempts a pause apart since the last contact, which count towards unreachable';
COMMENT ON COLUMN public.v_case.apart_until IS 'when another attempt counts';
COMMENT ON COLUMN public.v_case.paused_until IS 'end of an attempt''s escalation pause';
COMMENT ON COLUMN public.v_case.level IS 'escalations beyond the owner since the last opening';
COMMENT ON COLUMN public.v_case.responses IS 'number of flagged responses';
COMMENT ON COLUMN public.v_case.epoch IS 'escalation run: 1, incremented by reopening or reassignment';
COMMENT ON COLUMN public.v_case.events IS 'last event''s sequence';
COMMENT ON COLUMN public.v_case.outcome IS 'as for closedloopctl close; withdrawn: response edited; reached-before: contact cooldown; forgotten: erased before closing';
COMMENT ON COLUMN public.v_case.cause IS 'root cause';
COMMENT ON COLUMN public.v_case.next_step_at IS 'next escalation step''s due time, if any';
COMMENT ON COLUMN public.v_case.is_held IS '1: a due step awaits the alert''s delivery result';
COMMENT ON COLUMN public.v_case.silence IS 'silence currently deferring escalation';
COMMENT ON COLUMN public.v_case.silenced_until IS 'end of the latest silence''s deferral';
COMMENT ON COLUMN public.v_case.forgotten_at IS 'erasure time';
COMMENT ON COLUMN public.v_case.taken_over_from IS 'previous owner, if absent, departed, over budget or a delegate';
COMMENT ON COLUMN public.v_case.agreed_until IS 'an appointment keeps the case from being overdue until then';
COMMENT ON COLUMN public.v_case.resolve_by IS 'resolution deadline';
COMMENT ON COLUMN public.v_case.customer_confirmed IS 'customer''s answer: 1 resolved, 0 not resolved';
CREATE VIEW public.v_case_event AS
 SELECT case_event.case_number,
    case_event.sequence,
        CASE case_event.kind
            WHEN 0 THEN 'flagged'::text
            WHEN 1 THEN 'due'::text
            WHEN 2 THEN 'attempt'::text
            WHEN 3 THEN 'contact'::text
            WHEN 4 THEN 'claim'::text
            WHEN 5 THEN 'assign'::text
            WHEN 6 THEN 'close'::text
            WHEN 7 THEN 'undo'::text
            WHEN 8 THEN 'reopen'::text
            WHEN 9 THEN 'plan'::text
            WHEN 10 THEN 'appointment'::text
            WHEN 11 THEN 'commit'::text
            WHEN 12 THEN 'refer'::text
            WHEN 13 THEN 'kept'::text
            WHEN 14 THEN 'escalate'::text
            WHEN 15 THEN 'note'::text
            WHEN 16 THEN 'changed'::text
            WHEN 17 THEN 'forget'::text
            WHEN 18 THEN 'correct'::text
            WHEN 19 THEN 'reschedule'::text
            WHEN 20 THEN 'decline'::text
            WHEN 21 THEN 'amend'::text
            WHEN 22 THEN 'prefer'::text
            WHEN 23 THEN 'confirm'::text
            WHEN 24 THEN 'reject'::text
            WHEN 25 THEN 'message'::text
            WHEN 26 THEN 'undelivered'::text
            WHEN 27 THEN 'dismiss'::text
            WHEN 28 THEN 'cancel'::text
            WHEN 29 THEN 'unsubscribe'::text
            WHEN 30 THEN 'unblock'::text
            ELSE NULL::text
        END AS event,
        CASE
            WHEN (case_event.at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((case_event.at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS recorded_at,
    case_event.at AS recorded_at_us,
        CASE
            WHEN (COALESCE((((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'happened'::text))::bigint, case_event.at) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((COALESCE((((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'happened'::text))::bigint, case_event.at) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS happened_at,
    COALESCE((((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'happened'::text))::bigint, case_event.at) AS happened_at_us,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'by'::text) AS by_whom,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'door'::text) AS door,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'caller'::text) AS caller,
    case_event.act_key,
        CASE
            WHEN ((((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'due'::text))::bigint < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + ((((((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'due'::text))::bigint / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS due_at,
    (((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'due'::text))::bigint AS due_at_us,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeper'::text) AS keeper,
    (((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeps'::text))::bigint AS keeps,
    (((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'reached_in'::text))::bigint AS reached_in,
    (((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint AS undoes,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'response'::text) AS response_id,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'owner'::text) AS owner,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'channel'::text) AS channel,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'result'::text) AS result,
    (((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'minutes'::text))::bigint AS minutes,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'note'::text) AS note,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'outcome'::text) AS outcome,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'cause'::text) AS cause,
    (((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'amount'::text))::double precision AS amount,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'reference'::text) AS reference,
    ((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'credit'::text) AS credit,
    COALESCE(((((replace(replace(case_event.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'may_quote'::text))::boolean)::integer, 0) AS may_quote,
    case_event.detail
   FROM public.case_event
  WHERE (NOT (case_event.case_number IN ( SELECT drill.case_number
           FROM public.drill
          WHERE (drill.case_number > 0))));
COMMENT ON VIEW public.v_case_event IS 'one row per case event';
COMMENT ON COLUMN public.v_case_event.case_number IS 'case number';
COMMENT ON COLUMN public.v_case_event.sequence IS '1, 2, ... within its case';
COMMENT ON COLUMN public.v_case_event.event IS 'flagged, changed: a response; due: a timer; prefer, confirm, reject: the customer, or a marked message; otherwise a staff action';
COMMENT ON COLUMN public.v_case_event.recorded_at IS 'recording time, which escalation uses';
COMMENT ON COLUMN public.v_case_event.happened_at IS 'time stated by the person';
COMMENT ON COLUMN public.v_case_event.by_whom IS 'person ID; or survey, quarantine, clock, roster, administrator';
COMMENT ON COLUMN public.v_case_event.door IS 'interface, such as closedloopctl';
COMMENT ON COLUMN public.v_case_event.caller IS 'the interface''s caller: a local user, or uid N';
COMMENT ON COLUMN public.v_case_event.act_key IS 'idempotency key';
COMMENT ON COLUMN public.v_case_event.due_at IS 'for plan, appointment, commit, refer and reschedule: due time';
COMMENT ON COLUMN public.v_case_event.keeper IS 'for commit and refer: assignee';
COMMENT ON COLUMN public.v_case_event.keeps IS 'for kept, reschedule and decline: the commitment''s sequence';
COMMENT ON COLUMN public.v_case_event.reached_in IS 'case whose contact spared a second call';
COMMENT ON COLUMN public.v_case_event.undoes IS 'for undo: the undone action''s sequence';
COMMENT ON COLUMN public.v_case_event.response_id IS 'for flagged and changed: the response';
COMMENT ON COLUMN public.v_case_event.owner IS 'the new owner, if it changed';
COMMENT ON COLUMN public.v_case_event.channel IS 'for attempt and contact: phone, visit, email, chat';
COMMENT ON COLUMN public.v_case_event.result IS 'for attempt and contact: no-answer, voicemail, spoke, ...';
COMMENT ON COLUMN public.v_case_event.minutes IS 'for attempt and contact: duration, if recorded';
COMMENT ON COLUMN public.v_case_event.note IS 'what the person wrote';
COMMENT ON COLUMN public.v_case_event.outcome IS 'for close and amend: the outcome';
COMMENT ON COLUMN public.v_case_event.cause IS 'for close and amend: root cause';
COMMENT ON COLUMN public.v_case_event.amount IS 'for close and amend: money at stake or saved';
COMMENT ON COLUMN public.v_case_event.reference IS 'for close: ticket, order, credit note';
COMMENT ON COLUMN public.v_case_event.credit IS 'for close: departments and people who helped';
COMMENT ON COLUMN public.v_case_event.may_quote IS 'for close: 1 if quoting is allowed';
COMMENT ON COLUMN public.v_case_event.detail IS 'the whole event as JSON, sufficient for replay';
CREATE VIEW public.v_commitment AS
 SELECT p.case_number,
    p.sequence,
    ((replace(replace(p.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'note'::text) AS what,
    ((replace(replace(p.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'by'::text) AS by_whom,
    ((replace(replace(p.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeper'::text) AS keeper,
        CASE
            WHEN (p.at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((p.at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS promised_at,
    p.at AS promised_at_us,
        CASE
            WHEN (COALESCE(( SELECT (((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'due'::text))::bigint AS int8
               FROM public.case_event k
              WHERE ((k.case_number = p.case_number) AND (k.kind = 19) AND ((((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeps'::text))::bigint = p.sequence) AND (NOT (EXISTS ( SELECT 1
                       FROM public.case_event u
                      WHERE ((u.case_number = k.case_number) AND (u.kind = 7) AND ((((replace(replace(u.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint = k.sequence))))))
              ORDER BY k.sequence DESC
             LIMIT 1), (((replace(replace(p.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'due'::text))::bigint) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((COALESCE(( SELECT (((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'due'::text))::bigint AS int8
               FROM public.case_event k
              WHERE ((k.case_number = p.case_number) AND (k.kind = 19) AND ((((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeps'::text))::bigint = p.sequence) AND (NOT (EXISTS ( SELECT 1
                       FROM public.case_event u
                      WHERE ((u.case_number = k.case_number) AND (u.kind = 7) AND ((((replace(replace(u.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint = k.sequence))))))
              ORDER BY k.sequence DESC
             LIMIT 1), (((replace(replace(p.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'due'::text))::bigint) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS due_at,
    COALESCE(( SELECT (((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'due'::text))::bigint AS int8
           FROM public.case_event k
          WHERE ((k.case_number = p.case_number) AND (k.kind = 19) AND ((((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeps'::text))::bigint = p.sequence) AND (NOT (EXISTS ( SELECT 1
                   FROM public.case_event u
                  WHERE ((u.case_number = k.case_number) AND (u.kind = 7) AND ((((replace(replace(u.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint = k.sequence))))))
          ORDER BY k.sequence DESC
         LIMIT 1), (((replace(replace(p.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'due'::text))::bigint) AS due_at_us,
        CASE
            WHEN (( SELECT k.at
               FROM public.case_event k
              WHERE ((k.case_number = p.case_number) AND (k.kind = 13) AND ((((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeps'::text))::bigint = p.sequence) AND (NOT (EXISTS ( SELECT 1
                       FROM public.case_event u
                      WHERE ((u.case_number = k.case_number) AND (u.kind = 7) AND ((((replace(replace(u.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint = k.sequence))))))
              ORDER BY k.sequence DESC
             LIMIT 1) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((( SELECT k.at
               FROM public.case_event k
              WHERE ((k.case_number = p.case_number) AND (k.kind = 13) AND ((((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeps'::text))::bigint = p.sequence) AND (NOT (EXISTS ( SELECT 1
                       FROM public.case_event u
                      WHERE ((u.case_number = k.case_number) AND (u.kind = 7) AND ((((replace(replace(u.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint = k.sequence))))))
              ORDER BY k.sequence DESC
             LIMIT 1) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS kept_at,
    ( SELECT k.at
           FROM public.case_event k
          WHERE ((k.case_number = p.case_number) AND (k.kind = 13) AND ((((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeps'::text))::bigint = p.sequence) AND (NOT (EXISTS ( SELECT 1
                   FROM public.case_event u
                  WHERE ((u.case_number = k.case_number) AND (u.kind = 7) AND ((((replace(replace(u.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint = k.sequence))))))
          ORDER BY k.sequence DESC
         LIMIT 1) AS kept_at_us,
        CASE
            WHEN (( SELECT k.at
               FROM public.case_event k
              WHERE ((k.case_number = p.case_number) AND (k.kind = 20) AND ((((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeps'::text))::bigint = p.sequence) AND (NOT (EXISTS ( SELECT 1
                       FROM public.case_event u
                      WHERE ((u.case_number = k.case_number) AND (u.kind = 7) AND ((((replace(replace(u.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint = k.sequence))))))
              ORDER BY k.sequence DESC
             LIMIT 1) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((( SELECT k.at
               FROM public.case_event k
              WHERE ((k.case_number = p.case_number) AND (k.kind = 20) AND ((((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeps'::text))::bigint = p.sequence) AND (NOT (EXISTS ( SELECT 1
                       FROM public.case_event u
                      WHERE ((u.case_number = k.case_number) AND (u.kind = 7) AND ((((replace(replace(u.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint = k.sequence))))))
              ORDER BY k.sequence DESC
             LIMIT 1) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS declined_at,
    ( SELECT k.at
           FROM public.case_event k
          WHERE ((k.case_number = p.case_number) AND (k.kind = 20) AND ((((replace(replace(k.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'keeps'::text))::bigint = p.sequence) AND (NOT (EXISTS ( SELECT 1
                   FROM public.case_event u
                  WHERE ((u.case_number = k.case_number) AND (u.kind = 7) AND ((((replace(replace(u.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint = k.sequence))))))
          ORDER BY k.sequence DESC
         LIMIT 1) AS declined_at_us
   FROM public.case_event p
  WHERE ((p.kind = ANY (ARRAY[(11)::bigint, (12)::bigint])) AND (NOT (p.case_number IN ( SELECT drill.case_number
           FROM public.drill
          WHERE (drill.case_number > 0)))) AND (NOT (EXISTS ( SELECT 1
           FROM public.case_event u
          WHERE ((u.case_number = p.case_number) AND (u.kind = 7) AND ((((replace(replace(u.detail, '\\'::text, '\u005c'::text), '\u0000'::text, '\ufffd'::text))::json ->> 'undoes'::text))::bigint = p.sequence))))));
COMMENT ON VIEW public.v_commitment IS 'one row per commitment that was not undone';
COMMENT ON COLUMN public.v_commitment.case_number IS 'case number';
COMMENT ON COLUMN public.v_commitment.sequence IS 'the event that recorded it';
COMMENT ON COLUMN public.v_commitment.what IS 'commitment text';
COMMENT ON COLUMN public.v_commitment.by_whom IS 'who recorded it';
COMMENT ON COLUMN public.v_commitment.keeper IS 'responsible person or group';
COMMENT ON COLUMN public.v_commitment.promised_at IS 'when it was recorded';
COMMENT ON COLUMN public.v_commitment.due_at IS 'due time, as last rescheduled';
COMMENT ON COLUMN public.v_commitment.kept_at IS 'completion time';
COMMENT ON COLUMN public.v_commitment.declined_at IS 'when it was declined';
CREATE VIEW public.v_day AS
 SELECT
        CASE tally.kind
            WHEN 0 THEN 'source'::text
            WHEN 1 THEN 'territory'::text
            WHEN 2 THEN 'account'::text
            WHEN 3 THEN 'rule'::text
            WHEN 4 THEN 'unit'::text
            WHEN 5 THEN 'owner'::text
            WHEN 6 THEN 'cause'::text
            ELSE NULL::text
        END AS kind,
    tally.name,
    to_char((('1970-01-01'::date + (tally.day)::integer))::timestamp without time zone, 'YYYY-MM-DD'::text) AS day,
    tally.answers,
    tally.unhappy,
    tally.messages,
    tally.acts
   FROM public.tally;
COMMENT ON VIEW public.v_day IS 'one row per day and subject monitored by signals';
COMMENT ON COLUMN public.v_day.kind IS 'source, territory, account, rule, unit, owner, cause';
COMMENT ON COLUMN public.v_day.name IS 'its name; for a territory, as in territories.csv';
COMMENT ON COLUMN public.v_day.day IS 'in time_zone; for responses, by Kafka timestamp';
COMMENT ON COLUMN public.v_day.answers IS 'responses; for a rule those matched, for a unit those classified';
COMMENT ON COLUMN public.v_day.unhappy IS 'flagged responses; for a cause, the unit''s live cases closed with it';
COMMENT ON COLUMN public.v_day.messages IS 'an owner''s alerts and reminders';
COMMENT ON COLUMN public.v_day.acts IS 'an owner''s recorded actions';
CREATE VIEW public.v_dead_letter AS
 SELECT dead_letter.number,
    dead_letter.topic,
    dead_letter.partition,
    dead_letter.record_offset AS "offset",
    dead_letter.log,
        CASE
            WHEN (dead_letter.record_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((dead_letter.record_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS record_at,
    dead_letter.record_at AS record_at_us,
    dead_letter.reason,
    dead_letter.key,
    dead_letter.value,
    dead_letter.headers,
    dead_letter.bytes,
        CASE
            WHEN (dead_letter.recorded_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((dead_letter.recorded_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS recorded_at,
    dead_letter.recorded_at AS recorded_at_us,
        CASE dead_letter.state
            WHEN 0 THEN 'kept'::text
            WHEN 1 THEN 'pending'::text
            WHEN 2 THEN 'published'::text
            WHEN 3 THEN 'replayed'::text
            WHEN 4 THEN 'left'::text
            ELSE NULL::text
        END AS state
   FROM public.dead_letter;
COMMENT ON VIEW public.v_dead_letter IS 'one row per dead letter';
COMMENT ON COLUMN public.v_dead_letter.number IS 'as shown by closedloopctl dead-letters';
COMMENT ON COLUMN public.v_dead_letter.topic IS 'position in Kafka';
COMMENT ON COLUMN public.v_dead_letter.partition IS 'position in Kafka';
COMMENT ON COLUMN public.v_dead_letter."offset" IS 'position in Kafka';
COMMENT ON COLUMN public.v_dead_letter.log IS 'topic incarnation, as in v_offset';
COMMENT ON COLUMN public.v_dead_letter.record_at IS 'Kafka timestamp';
COMMENT ON COLUMN public.v_dead_letter.reason IS 'why it is unreadable';
COMMENT ON COLUMN public.v_dead_letter.key IS 'the original bytes';
COMMENT ON COLUMN public.v_dead_letter.value IS 'the original bytes';
COMMENT ON COLUMN public.v_dead_letter.headers IS 'JSON array of name and base64 value';
COMMENT ON COLUMN public.v_dead_letter.bytes IS 'size of key, value and headers; 0 once purged';
COMMENT ON COLUMN public.v_dead_letter.recorded_at IS 'storage time';
COMMENT ON COLUMN public.v_dead_letter.state IS 'kept: database only; pending, published: for the dead-letter topic; replayed; left: dismissed';
CREATE VIEW public.v_deadline AS
 SELECT deadline.number AS case_number,
    deadline."position",
        CASE deadline.first_mode
            WHEN 0 THEN 'live'::text
            WHEN 1 THEN 'shadow'::text
            WHEN 2 THEN 'too-old'::text
            WHEN 3 THEN 'unit'::text
            WHEN 4 THEN 'control'::text
            ELSE NULL::text
        END AS mode,
        CASE
            WHEN (deadline.asked_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((deadline.asked_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS asked_at,
    deadline.asked_at AS asked_at_us,
        CASE
            WHEN (deadline.promised_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((deadline.promised_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS due_at,
    deadline.promised_at AS due_at_us,
        CASE
            WHEN (deadline.met_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((deadline.met_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS met_at,
    deadline.met_at AS met_at_us,
        CASE
            WHEN (deadline.waived_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((deadline.waived_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS waived_at,
    deadline.waived_at AS waived_at_us,
        CASE
            WHEN ((deadline.lacks_time = 1) AND (deadline.waived_at IS NULL) AND ((deadline.met_at IS NULL) OR (deadline.met_at > deadline.promised_at)) AND (deadline.former IS NOT NULL)) THEN deadline.former
            ELSE deadline.rep
        END AS rep,
        CASE
            WHEN ((deadline.lacks_time = 1) AND (deadline.waived_at IS NULL) AND ((deadline.met_at IS NULL) OR (deadline.met_at > deadline.promised_at)) AND (deadline.former IS NOT NULL)) THEN deadline.former_unit
            ELSE deadline.rep_unit
        END AS unit,
        CASE
            WHEN ((deadline."position" = 1) AND ((deadline.first_mode = 2) OR (deadline.our_delay > 900000000))) THEN 1
            ELSE 0
        END AS is_delayed,
        CASE
            WHEN (((deadline."position" = 1) AND ((deadline.first_mode = 2) OR (deadline.our_delay > 900000000))) OR ((deadline.lacks_time = 1) AND (deadline.waived_at IS NULL) AND ((deadline.met_at IS NULL) OR (deadline.met_at > deadline.promised_at)) AND (deadline.former IS NULL))) THEN 0
            ELSE 1
        END AS counts_for_rep,
    COALESCE(deadline.own_work,
        CASE
            WHEN (deadline."position" = 1) THEN (deadline.worked - (((deadline.our_delay)::numeric / '1000000'::numeric))::double precision)
            ELSE NULL::double precision
        END) AS worked_seconds
   FROM ( SELECT cases.number,
            1 AS "position",
            cases.first_mode,
            cases.asked_at,
            cases.promised_at,
            cases.first_contact_at AS met_at,
                CASE
                    WHEN ((cases.first_contact_at IS NULL) AND (cases.closed_at <= cases.promised_at) AND (cases.outcome <> ALL (ARRAY['unreachable'::text, 'lost'::text]))) THEN cases.closed_at
                    ELSE NULL::bigint
                END AS waived_at,
            COALESCE(cases.rep, cases.owner) AS rep,
            cases.rep_unit,
            cases.lacks_time,
            NULL::text AS former,
            NULL::text AS former_unit,
            cases.our_delay,
            cases.worked,
            NULL::double precision AS own_work
           FROM public.cases
          WHERE ((cases.deadlines IS NULL) AND (cases.is_drill = 0) AND (cases.first_mode <> 3) AND (NOT ((cases.first_mode = 2) AND (cases.is_history = 1))))
        UNION ALL
         SELECT cases.number,
            d.ordinality,
            cases.first_mode,
            NULLIF(((d.value ->> 0))::bigint, 0) AS "nullif",
            NULLIF(((d.value ->> 1))::bigint, 0) AS "nullif",
            NULLIF(((d.value ->> 2))::bigint, 0) AS "nullif",
            NULLIF(((d.value ->> 3))::bigint, 0) AS "nullif",
            (d.value ->> 7),
            (d.value ->> 8),
            ((d.value ->> 6))::bigint AS int8,
            (d.value ->> 9),
            (d.value ->> 10),
            cases.our_delay,
            cases.worked,
            ((d.value ->> 11))::double precision AS float8
           FROM public.cases,
            LATERAL json_array_elements((cases.deadlines)::json) WITH ORDINALITY d(value, ordinality)
          WHERE ((cases.deadlines IS NOT NULL) AND (cases.is_drill = 0) AND (cases.first_mode <> 3) AND (NOT ((cases.first_mode = 2) AND (cases.is_history = 1) AND (d.ordinality = 1))))) deadline;
COMMENT ON VIEW public.v_deadline IS 'one row per response deadline, as on-time figures count it';
COMMENT ON COLUMN public.v_deadline.case_number IS 'case number';
COMMENT ON COLUMN public.v_deadline."position" IS '1, incremented by each reopening';
COMMENT ON COLUMN public.v_deadline.mode IS 'as in v_fact';
COMMENT ON COLUMN public.v_deadline.asked_at IS 'the response that opened or reopened the case';
COMMENT ON COLUMN public.v_deadline.due_at IS 'the deadline';
COMMENT ON COLUMN public.v_deadline.met_at IS 'the contact, or when an appointment was agreed';
COMMENT ON COLUMN public.v_deadline.waived_at IS 'closed in time as needing no call';
COMMENT ON COLUMN public.v_deadline.rep IS 'who met it, or is accountable for missing it';
COMMENT ON COLUMN public.v_deadline.unit IS 'their unit';
COMMENT ON COLUMN public.v_deadline.is_delayed IS '1: the first alert was late';
COMMENT ON COLUMN public.v_deadline.counts_for_rep IS '0: delayed, or nobody could have prevented a miss';
COMMENT ON COLUMN public.v_deadline.worked_seconds IS 'the rep''s working time from their alert to met_at';
CREATE VIEW public.v_delivery AS
 SELECT delivery.number,
    NULLIF(delivery.case_number, 0) AS case_number,
    delivery.epoch,
        CASE
            WHEN (delivery.rung >= 0) THEN delivery.rung
            ELSE NULL::bigint
        END AS rung,
    delivery.occurrence,
    delivery.sequence AS event,
    delivery.recipient,
    delivery.channel,
        CASE delivery.why
            WHEN 0 THEN 'owner'::text
            WHEN 1 THEN 'manager'::text
            WHEN 2 THEN 'director'::text
            WHEN 3 THEN 'delegate'::text
            WHEN 4 THEN 'inform'::text
            WHEN 5 THEN 'group'::text
            WHEN 6 THEN 'person'::text
            WHEN 7 THEN 'field'::text
            WHEN 8 THEN 'channel'::text
            WHEN 9 THEN 'catch-all'::text
            WHEN 10 THEN 'customer'::text
            ELSE NULL::text
        END AS why,
        CASE delivery.message
            WHEN 0 THEN 'alert'::text
            WHEN 1 THEN 'reminder'::text
            WHEN 2 THEN 'help-needed'::text
            WHEN 3 THEN 'help-told'::text
            WHEN 4 THEN 'window-missed'::text
            WHEN 5 THEN 'waiting-list'::text
            WHEN 6 THEN 'joined'::text
            WHEN 7 THEN 'reopened'::text
            WHEN 8 THEN 'claimed'::text
            WHEN 9 THEN 'contacted'::text
            WHEN 10 THEN 'closed'::text
            WHEN 11 THEN 'too-old'::text
            WHEN 12 THEN 'operator'::text
            WHEN 13 THEN 'test'::text
            WHEN 14 THEN 'did-you-meet'::text
            WHEN 15 THEN 'how-it-ended'::text
            WHEN 16 THEN 'commitment'::text
            WHEN 17 THEN 'commitment-due'::text
            WHEN 18 THEN 'commitment-settled'::text
            WHEN 19 THEN 'link'::text
            WHEN 20 THEN 'answer'::text
            WHEN 21 THEN 'changed'::text
            WHEN 22 THEN 'signal'::text
            WHEN 23 THEN 'no-second-call'::text
            WHEN 24 THEN 'handed-on'::text
            WHEN 25 THEN 'list'::text
            WHEN 26 THEN 'thanks'::text
            WHEN 27 THEN 'shift'::text
            WHEN 28 THEN 'digest'::text
            WHEN 29 THEN 'win-undone'::text
            WHEN 30 THEN 'appointment'::text
            WHEN 31 THEN 'improvement'::text
            WHEN 32 THEN 'resolution-due'::text
            WHEN 33 THEN 'unresolved'::text
            WHEN 34 THEN 'outcome-questioned'::text
            WHEN 35 THEN 'note'::text
            WHEN 36 THEN 'handed-over'::text
            WHEN 37 THEN 'customer-received'::text
            WHEN 38 THEN 'customer-tried'::text
            WHEN 39 THEN 'customer-appointment'::text
            WHEN 40 THEN 'customer-resolved'::text
            WHEN 41 THEN 'customer-cancelled'::text
            WHEN 42 THEN 'customer-update'::text
            WHEN 43 THEN 'customer-message'::text
            WHEN 44 THEN 'unanswered'::text
            WHEN 45 THEN 'sync'::text
            WHEN 46 THEN 'review'::text
            WHEN 47 THEN 'lost'::text
            WHEN 48 THEN 'outcome-check'::text
            WHEN 49 THEN 'alert-failed'::text
            WHEN 50 THEN 'loss-undone'::text
            ELSE NULL::text
        END AS message,
        CASE delivery.state
            WHEN 0 THEN 'pending'::text
            WHEN 1 THEN 'accepted'::text
            WHEN 2 THEN 'failed'::text
            WHEN 3 THEN 'dropped'::text
            ELSE NULL::text
        END AS state,
        CASE
            WHEN (delivery.due_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((delivery.due_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS due_at,
    delivery.due_at AS due_at_us,
        CASE
            WHEN (delivery.next_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((delivery.next_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS next_at,
    delivery.next_at AS next_at_us,
        CASE
            WHEN (delivery.first_tried_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((delivery.first_tried_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS first_tried_at,
    delivery.first_tried_at AS first_tried_at_us,
        CASE
            WHEN (delivery.ended_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((delivery.ended_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS ended_at,
    delivery.ended_at AS ended_at_us,
    delivery.attempts,
    delivery.code,
    delivery.detail,
    (delivery.late / 1000000) AS late_seconds,
    delivery.fell_over,
    delivery.note,
        CASE delivery.hold
            WHEN 0 THEN 'no'::text
            WHEN 1 THEN 'no'::text
            WHEN 2 THEN 'storm'::text
            WHEN 3 THEN 'rate-limit'::text
            WHEN 4 THEN 'morning'::text
            ELSE NULL::text
        END AS held,
    NULLIF(delivery.list, 0) AS list,
        CASE
            WHEN (delivery.state = 1) THEN ((delivery.ended_at - delivery.due_at) / 1000000)
            ELSE NULL::bigint
        END AS delay_seconds,
    delivery.instead_of
   FROM public.delivery
  WHERE (NOT (delivery.case_number IN ( SELECT drill.case_number
           FROM public.drill
          WHERE (drill.case_number > 0))));
COMMENT ON VIEW public.v_delivery IS 'one row per notification, recipient and channel';
COMMENT ON COLUMN public.v_delivery.number IS 'as shown by closedloopctl deliveries';
COMMENT ON COLUMN public.v_delivery.case_number IS 'null: not about a case';
COMMENT ON COLUMN public.v_delivery.epoch IS 'escalation run, as in v_case';
COMMENT ON COLUMN public.v_delivery.rung IS 'escalation step, from 0; null: an event notification';
COMMENT ON COLUMN public.v_delivery.occurrence IS 'repetition of the step, from 0';
COMMENT ON COLUMN public.v_delivery.event IS 'case event that caused it';
COMMENT ON COLUMN public.v_delivery.recipient IS 'person ID, or channel:NAME';
COMMENT ON COLUMN public.v_delivery.channel IS 'channel name';
COMMENT ON COLUMN public.v_delivery.why IS 'recipient''s role in the case';
COMMENT ON COLUMN public.v_delivery.message IS 'alert, reminder, ...';
COMMENT ON COLUMN public.v_delivery.state IS 'pending; accepted; failed; dropped: the customer was reached, or another channel was faster';
COMMENT ON COLUMN public.v_delivery.due_at IS 'due time';
COMMENT ON COLUMN public.v_delivery.next_at IS 'next attempt, if pending';
COMMENT ON COLUMN public.v_delivery.first_tried_at IS 'first attempt';
COMMENT ON COLUMN public.v_delivery.ended_at IS 'when it was accepted, failed or dropped';
COMMENT ON COLUMN public.v_delivery.attempts IS 'number of attempts';
COMMENT ON COLUMN public.v_delivery.code IS 'last HTTP status or SMTP code; 0: none';
COMMENT ON COLUMN public.v_delivery.detail IS 'receiver''s last reply';
COMMENT ON COLUMN public.v_delivery.late_seconds IS 'how late its step was executed';
COMMENT ON COLUMN public.v_delivery.fell_over IS '1: slow or failed, so the next channel was used too';
COMMENT ON COLUMN public.v_delivery.note IS 'other steps covered (JSON), an operator notification''s text, or a list''s kind';
COMMENT ON COLUMN public.v_delivery.held IS 'reason for grouping: no, storm, rate-limit, morning';
COMMENT ON COLUMN public.v_delivery.list IS 'grouped notification whose result it shares; null: sent individually';
COMMENT ON COLUMN public.v_delivery.delay_seconds IS 'from due time to acceptance';
COMMENT ON COLUMN public.v_delivery.instead_of IS 'the absent original recipient';
CREATE VIEW public.v_digest AS
 SELECT digest.number,
    digest.reader,
        CASE digest.kind
            WHEN 0 THEN 'week'::text
            WHEN 1 THEN 'month'::text
            WHEN 2 THEN 'first'::text
            ELSE NULL::text
        END AS kind,
    to_char((('1970-01-01'::date + (digest.end_day)::integer))::timestamp without time zone, 'YYYY-MM-DD'::text) AS end_day,
    digest.is_asked_for,
        CASE
            WHEN (digest.due_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((digest.due_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS due_at,
    digest.due_at AS due_at_us,
        CASE digest.rating
            WHEN 0 THEN 'none'::text
            WHEN 1 THEN 'useful'::text
            WHEN 2 THEN 'not-useful'::text
            WHEN 3 THEN 'opened'::text
            ELSE NULL::text
        END AS rating
   FROM public.digest;
COMMENT ON VIEW public.v_digest IS 'one row per digest, without its content';
COMMENT ON COLUMN public.v_digest.number IS 'sequence number';
COMMENT ON COLUMN public.v_digest.reader IS 'recipient ID';
COMMENT ON COLUMN public.v_digest.kind IS 'week, month, first';
COMMENT ON COLUMN public.v_digest.end_day IS 'day after the period';
COMMENT ON COLUMN public.v_digest.is_asked_for IS '1: by `closedloopctl digest send`';
COMMENT ON COLUMN public.v_digest.due_at IS 'due time';
COMMENT ON COLUMN public.v_digest.rating IS 'useful, not-useful; else opened, by a read receipt; or none';
CREATE VIEW public.v_fact AS
 SELECT f.number,
        CASE f.first_mode
            WHEN 0 THEN 'live'::text
            WHEN 1 THEN 'shadow'::text
            WHEN 2 THEN 'too-old'::text
            WHEN 3 THEN 'unit'::text
            WHEN 4 THEN 'control'::text
            ELSE NULL::text
        END AS mode,
        CASE
            WHEN (f.asked_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((f.asked_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS asked_at,
    f.asked_at AS asked_at_us,
        CASE
            WHEN (
            CASE
                WHEN (NOT ((f.first_mode = 2) AND (f.is_history = 1))) THEN f.promised_at
                ELSE NULL::bigint
            END < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((
            CASE
                WHEN (NOT ((f.first_mode = 2) AND (f.is_history = 1))) THEN f.promised_at
                ELSE NULL::bigint
            END / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS promised_at,
        CASE
            WHEN (NOT ((f.first_mode = 2) AND (f.is_history = 1))) THEN f.promised_at
            ELSE NULL::bigint
        END AS promised_at_us,
        CASE
            WHEN (f.first_contact_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((f.first_contact_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS reached_at,
    f.first_contact_at AS reached_at_us,
        CASE
            WHEN (f.closed_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((f.closed_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS closed_at,
    f.closed_at AS closed_at_us,
    COALESCE(f.rep, f.owner) AS rep,
    f.rep_unit AS unit,
    f.department,
    f.territory,
    f.rule,
    ( SELECT name.text
           FROM public.name
          WHERE (name.number = f.source)) AS source,
    f.outcome,
    f.cause,
    COALESCE(f.amount, f.value) AS worth,
    (f.our_delay / 1000000) AS our_delay_seconds,
    f.worked AS worked_seconds,
    f.score,
    f.second_score,
        CASE
            WHEN (f.second_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((f.second_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS second_at,
    f.second_at AS second_at_us,
        CASE
            WHEN (f.sampled_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((f.sampled_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS sampled_at,
    f.sampled_at AS sampled_at_us,
        CASE f.confirmation
            WHEN 2 THEN 0
            WHEN 3 THEN 1
            ELSE NULL::integer
        END AS confirmed,
        CASE
            WHEN (f.resolve_by < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((f.resolve_by / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS resolve_by,
    f.resolve_by AS resolve_by_us,
        CASE
            WHEN (f.customer_asked_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((f.customer_asked_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS customer_asked_at,
    f.customer_asked_at AS customer_asked_at_us,
    (NULLIF(f.customer_view, 0) - 1) AS customer_confirmed,
    NULLIF(f.account, 0) AS account_key,
        CASE
            WHEN (((f.erased_loss_at IS NULL) OR (f.outcome = 'lost'::text)) AND ((COALESCE(f.value_repeats, (0)::bigint) = ANY (ARRAY[(0)::bigint, (3)::bigint])) OR (f.erasure_value > (0)::double precision))) THEN
            CASE
                WHEN (NOT ((f.forgotten_at IS NOT NULL) AND (f.outcome <> 'lost'::text) AND (EXISTS ( SELECT 1
                   FROM public.cases other
                  WHERE ((other.revenue_group = f.revenue_group) AND ((other.forgotten_at IS NULL) OR (ROW(other.forgotten_at, other.number) > ROW(f.forgotten_at, f.number)))))))) THEN f.value
                ELSE NULL::double precision
            END
            ELSE NULL::double precision
        END AS value,
    f.amount
   FROM public.cases f
  WHERE ((f.is_drill = 0) AND (f.first_mode <> 3));
COMMENT ON VIEW public.v_fact IS 'one row per case, as reports count it';
COMMENT ON COLUMN public.v_fact.number IS 'case number';
COMMENT ON COLUMN public.v_fact.mode IS 'as in v_case, at asked_at';
COMMENT ON COLUMN public.v_fact.asked_at IS 'first response, or when an uncontacted case became live';
COMMENT ON COLUMN public.v_fact.promised_at IS 'its deadline, or an earlier one set by a more severe response; null for history';
COMMENT ON COLUMN public.v_fact.reached_at IS 'the first contact';
COMMENT ON COLUMN public.v_fact.closed_at IS 'null: not closed';
COMMENT ON COLUMN public.v_fact.rep IS 'owner at the first contact or the deadline, whichever came first';
COMMENT ON COLUMN public.v_fact.unit IS 'the rep''s unit at assignment';
COMMENT ON COLUMN public.v_fact.department IS 'that response''s department';
COMMENT ON COLUMN public.v_fact.territory IS 'as in v_case';
COMMENT ON COLUMN public.v_fact.rule IS 'as in v_case';
COMMENT ON COLUMN public.v_fact.source IS 'as in v_case';
COMMENT ON COLUMN public.v_fact.outcome IS 'as in v_case';
COMMENT ON COLUMN public.v_fact.cause IS 'as in v_case';
COMMENT ON COLUMN public.v_fact.worth IS 'closing amount, else the field reports.value; each case repeats its account''s value';
COMMENT ON COLUMN public.v_fact.our_delay_seconds IS 'owner''s working time from asked_at to their alert, as of the last event';
COMMENT ON COLUMN public.v_fact.worked_seconds IS 'the owner''s working time from asked_at to reached_at';
COMMENT ON COLUMN public.v_fact.score IS 'that response''s score, 0 to 10';
COMMENT ON COLUMN public.v_fact.second_score IS 'next score, 0 to 10, after the contact, or else after the deadline';
COMMENT ON COLUMN public.v_fact.second_at IS 'its submission time';
COMMENT ON COLUMN public.v_fact.sampled_at IS 'when the contact was sampled for confirmation';
COMMENT ON COLUMN public.v_fact.confirmed IS 'customer''s answer: 1 contacted, 0 not contacted';
COMMENT ON COLUMN public.v_fact.resolve_by IS 'as in v_case';
COMMENT ON COLUMN public.v_fact.customer_asked_at IS 'first "Is it resolved?" message';
COMMENT ON COLUMN public.v_fact.customer_confirmed IS 'as in v_case';
COMMENT ON COLUMN public.v_fact.account_key IS 'equal for the cases of one account; null: none, or erased';
COMMENT ON COLUMN public.v_fact.value IS 'the field reports.value; null if the case was erased while its account had others';
COMMENT ON COLUMN public.v_fact.amount IS 'closing amount';
CREATE VIEW public.v_followed AS
 SELECT followed.unit,
    to_char((('1970-01-01'::date + (followed.day)::integer))::timestamp without time zone, 'YYYY-MM-DD'::text) AS day,
    followed.case_number,
        CASE followed.mode
            WHEN 0 THEN 'live'::text
            WHEN 1 THEN 'shadow'::text
            WHEN 2 THEN 'too-old'::text
            WHEN 3 THEN 'unit'::text
            WHEN 4 THEN 'control'::text
            ELSE NULL::text
        END AS mode,
    ( SELECT name.text
           FROM public.name
          WHERE (name.number = followed.source)) AS source,
        CASE
            WHEN (followed.asked_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((followed.asked_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS asked_at,
    followed.asked_at AS asked_at_us,
        CASE
            WHEN (followed.promised_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((followed.promised_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS promised_at,
    followed.promised_at AS promised_at_us,
        CASE
            WHEN (followed.ends_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((followed.ends_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS ends_at,
    followed.ends_at AS ends_at_us,
    followed.value,
        CASE
            WHEN (followed.reached_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((followed.reached_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS reached_at,
    followed.reached_at AS reached_at_us,
    followed.second_score,
        CASE
            WHEN (followed.second_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((followed.second_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS second_at,
    followed.second_at AS second_at_us,
    followed.kept,
    followed.minutes,
    followed.untimed
   FROM public.followed;
COMMENT ON VIEW public.v_followed IS 'one row per period in which a pilot tracks a dissatisfied customer';
COMMENT ON COLUMN public.v_followed.unit IS 'unit of the flagged response''s owner; empty: none';
COMMENT ON COLUMN public.v_followed.day IS 'of that response, in time_zone';
COMMENT ON COLUMN public.v_followed.case_number IS 'case opened or joined';
COMMENT ON COLUMN public.v_followed.mode IS 'of that response, as in v_case';
COMMENT ON COLUMN public.v_followed.source IS 'source name';
COMMENT ON COLUMN public.v_followed.asked_at IS 'submission time';
COMMENT ON COLUMN public.v_followed.promised_at IS 'its deadline';
COMMENT ON COLUMN public.v_followed.ends_at IS 'end of the period; null: erased earlier';
COMMENT ON COLUMN public.v_followed.value IS 'its field reports.value';
COMMENT ON COLUMN public.v_followed.reached_at IS 'next contact or agreed appointment, in any case';
COMMENT ON COLUMN public.v_followed.second_score IS 'that source''s first score after the deadline, 0 to 10';
COMMENT ON COLUMN public.v_followed.second_at IS 'its submission time';
COMMENT ON COLUMN public.v_followed.kept IS '0: churn recorded; 1: none; null: no pilot.left';
COMMENT ON COLUMN public.v_followed.minutes IS 'duration of later contacts and attempts';
COMMENT ON COLUMN public.v_followed.untimed IS 'number of those without a duration';
CREATE VIEW public.v_gap AS
 SELECT kafka_gap.topic,
    kafka_gap.partition,
    kafka_gap.from_offset,
    kafka_gap.to_offset,
        CASE kafka_gap.why
            WHEN 0 THEN 'expired'::text
            WHEN 1 THEN 'skipped'::text
            ELSE NULL::text
        END AS why,
        CASE
            WHEN (kafka_gap.found_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((kafka_gap.found_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS found_at,
    kafka_gap.found_at AS found_at_us
   FROM public.kafka_gap;
COMMENT ON VIEW public.v_gap IS 'one row per range of unread records';
COMMENT ON COLUMN public.v_gap.topic IS 'topic';
COMMENT ON COLUMN public.v_gap.partition IS 'partition';
COMMENT ON COLUMN public.v_gap.from_offset IS 'first unread offset';
COMMENT ON COLUMN public.v_gap.to_offset IS 'first offset after the gap';
COMMENT ON COLUMN public.v_gap.why IS 'expired: deleted by Kafka; skipped: by an operator';
COMMENT ON COLUMN public.v_gap.found_at IS 'when found or skipped';
CREATE VIEW public.v_offset AS
 SELECT kafka_offset.topic,
    kafka_offset.partition,
    kafka_offset.next_offset,
    kafka_offset.generation,
    NULLIF(kafka_offset.anchor_offset, '-1'::integer) AS anchor_offset,
        CASE
            WHEN (kafka_offset.anchor_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((kafka_offset.anchor_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS anchor_at,
    kafka_offset.anchor_at AS anchor_at_us,
    lpad(to_hex(kafka_offset.anchor_hash), 16, '0'::text) AS anchor_hash,
    kafka_offset.log
   FROM public.kafka_offset;
COMMENT ON VIEW public.v_offset IS 'one row per partition';
COMMENT ON COLUMN public.v_offset.topic IS 'topic';
COMMENT ON COLUMN public.v_offset.partition IS 'partition';
COMMENT ON COLUMN public.v_offset.next_offset IS 'next record to process; -1 until you choose one after a move';
COMMENT ON COLUMN public.v_offset.generation IS 'incremented by each offset reset';
COMMENT ON COLUMN public.v_offset.anchor_offset IS 'last record read, if any';
COMMENT ON COLUMN public.v_offset.anchor_at IS 'its time';
COMMENT ON COLUMN public.v_offset.anchor_hash IS 'its hash, which reveals a recreated topic';
COMMENT ON COLUMN public.v_offset.log IS 'topic incarnation: 0, incremented by each recreation';
CREATE VIEW public.v_resolution AS
 SELECT resolution.number AS case_number,
    resolution."position",
        CASE resolution.first_mode
            WHEN 0 THEN 'live'::text
            WHEN 1 THEN 'shadow'::text
            WHEN 2 THEN 'too-old'::text
            WHEN 3 THEN 'unit'::text
            WHEN 4 THEN 'control'::text
            ELSE NULL::text
        END AS mode,
        CASE
            WHEN (NULLIF(((resolution.attempt ->> 5))::bigint, 0) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((NULLIF(((resolution.attempt ->> 5))::bigint, 0) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS began_at,
    NULLIF(((resolution.attempt ->> 5))::bigint, 0) AS began_at_us,
        CASE
            WHEN (NULLIF(((resolution.attempt ->> 6))::bigint, 0) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((NULLIF(((resolution.attempt ->> 6))::bigint, 0) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS first_due_at,
    NULLIF(((resolution.attempt ->> 6))::bigint, 0) AS first_due_at_us,
        CASE
            WHEN (NULLIF(((resolution.attempt ->> 7))::bigint, 0) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((NULLIF(((resolution.attempt ->> 7))::bigint, 0) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS due_at,
    NULLIF(((resolution.attempt ->> 7))::bigint, 0) AS due_at_us,
        CASE
            WHEN (NULLIF(((resolution.attempt ->> 8))::bigint, 0) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((NULLIF(((resolution.attempt ->> 8))::bigint, 0) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS missed_at,
    NULLIF(((resolution.attempt ->> 8))::bigint, 0) AS missed_at_us,
        CASE
            WHEN (((resolution.attempt ->> 3))::bigint = 0) THEN (resolution.attempt ->> 14)
            ELSE NULL::text
        END AS missed_by,
        CASE
            WHEN (NULLIF(((resolution.attempt ->> 9))::bigint, 0) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((NULLIF(((resolution.attempt ->> 9))::bigint, 0) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS closed_at,
    NULLIF(((resolution.attempt ->> 9))::bigint, 0) AS closed_at_us,
        CASE ((resolution.attempt ->> 1))::bigint
            WHEN 0 THEN 'recovered'::text
            WHEN 1 THEN 'partly'::text
            WHEN 2 THEN 'lost'::text
            WHEN 3 THEN 'declined'::text
            WHEN 4 THEN 'wrong-person'::text
            WHEN 5 THEN 'already-handled'::text
            WHEN 6 THEN 'duplicate'::text
            WHEN 7 THEN 'not-a-complaint'::text
            WHEN 8 THEN 'unreachable'::text
            WHEN 9 THEN 'withdrawn'::text
            WHEN 10 THEN 'reached-before'::text
            WHEN 11 THEN 'forgotten'::text
            ELSE NULL::text
        END AS outcome,
    (resolution.attempt ->> 12) AS rep,
    (resolution.attempt ->> 13) AS unit,
        CASE
            CASE
                WHEN (((resolution.attempt ->> 1))::bigint = ANY (ARRAY[(0)::bigint, (1)::bigint, (5)::bigint])) THEN COALESCE(( SELECT
                        CASE
                            WHEN (q.state = 1) THEN (7)::bigint
                            WHEN ((resolution.has_tasks = 1) AND (resolution.informs_customer = 1) AND (((resolution.attempt ->> 11))::bigint = 0)) THEN (5)::bigint
                            WHEN (q.state = 0) THEN (6)::bigint
                            WHEN (q.obstacle > 0) THEN q.obstacle
                            ELSE (4)::bigint
                        END AS "case"
                   FROM public.delivery q
                  WHERE ((q.case_number = resolution.number) AND (q.message = 40) AND ((q.sequence >= ((resolution.attempt ->> 0))::bigint) AND (q.sequence <= COALESCE((resolution.until - 1), (2147483647)::bigint))))
                  ORDER BY (q.state = 1) DESC, q.number DESC
                 LIMIT 1), (
                CASE
                    WHEN ((resolution.has_tasks = 1) AND (resolution.informs_customer = 1) AND (((resolution.attempt ->> 11))::bigint = 0)) THEN 5
                    ELSE 0
                END)::bigint)
                ELSE NULL::bigint
            END
            WHEN 0 THEN 'off'::text
            WHEN 1 THEN 'no-address'::text
            WHEN 2 THEN 'stopped'::text
            WHEN 3 THEN 'bounced'::text
            WHEN 4 THEN 'not-sent'::text
            WHEN 5 THEN 'commitment'::text
            WHEN 6 THEN 'pending'::text
            WHEN 7 THEN 'asked'::text
            ELSE NULL::text
        END AS question,
        CASE
            WHEN (( SELECT
                    CASE
                        WHEN (q.state = 1) THEN q.ended_at
                        ELSE NULL::bigint
                    END AS "case"
               FROM public.delivery q
              WHERE ((q.case_number = resolution.number) AND (q.message = 40) AND ((q.sequence >= ((resolution.attempt ->> 0))::bigint) AND (q.sequence <= COALESCE((resolution.until - 1), (2147483647)::bigint))))
              ORDER BY (q.state = 1) DESC, q.number DESC
             LIMIT 1) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((( SELECT
                    CASE
                        WHEN (q.state = 1) THEN q.ended_at
                        ELSE NULL::bigint
                    END AS "case"
               FROM public.delivery q
              WHERE ((q.case_number = resolution.number) AND (q.message = 40) AND ((q.sequence >= ((resolution.attempt ->> 0))::bigint) AND (q.sequence <= COALESCE((resolution.until - 1), (2147483647)::bigint))))
              ORDER BY (q.state = 1) DESC, q.number DESC
             LIMIT 1) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS asked_at,
    ( SELECT
                CASE
                    WHEN (q.state = 1) THEN q.ended_at
                    ELSE NULL::bigint
                END AS "case"
           FROM public.delivery q
          WHERE ((q.case_number = resolution.number) AND (q.message = 40) AND ((q.sequence >= ((resolution.attempt ->> 0))::bigint) AND (q.sequence <= COALESCE((resolution.until - 1), (2147483647)::bigint))))
          ORDER BY (q.state = 1) DESC, q.number DESC
         LIMIT 1) AS asked_at_us,
    ((resolution.attempt ->> 4))::bigint AS address_corrected,
        CASE
            WHEN (((resolution.attempt ->> 2))::bigint = 1) THEN 0
            WHEN ((((resolution.attempt ->> 2))::bigint = 2) AND (((resolution.attempt ->> 1))::bigint = ANY (ARRAY[(0)::bigint, (1)::bigint, (5)::bigint]))) THEN 1
            ELSE NULL::integer
        END AS customer_confirmed,
        CASE
            WHEN (NULLIF(((resolution.attempt ->> 10))::bigint, 0) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((NULLIF(((resolution.attempt ->> 10))::bigint, 0) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS answered_at,
    NULLIF(((resolution.attempt ->> 10))::bigint, 0) AS answered_at_us,
        CASE
            WHEN (NULLIF(((resolution.attempt ->> 11))::bigint, 0) < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((NULLIF(((resolution.attempt ->> 11))::bigint, 0) / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS ended_at,
    NULLIF(((resolution.attempt ->> 11))::bigint, 0) AS ended_at_us
   FROM ( SELECT cases.number,
            cases.first_mode,
            cases.has_tasks,
            cases.informs_customer,
            a.ordinality AS "position",
            a.value AS attempt,
            lead(NULLIF(((a.value ->> 0))::bigint, 0)) OVER (PARTITION BY cases.number ORDER BY a.ordinality) AS until
           FROM public.cases,
            LATERAL json_array_elements((cases.resolutions)::json) WITH ORDINALITY a(value, ordinality)
          WHERE ((cases.resolutions IS NOT NULL) AND (cases.is_drill = 0) AND (cases.first_mode <> 3))) resolution;
COMMENT ON VIEW public.v_resolution IS 'one row per attempt to resolve a case';
COMMENT ON COLUMN public.v_resolution.case_number IS 'case number';
COMMENT ON COLUMN public.v_resolution."position" IS '1, 2, ... within its case';
COMMENT ON COLUMN public.v_resolution.mode IS 'as in v_fact';
COMMENT ON COLUMN public.v_resolution.began_at IS 'the contact, or a closing without one';
COMMENT ON COLUMN public.v_resolution.first_due_at IS 'resolution deadline as first set, if the policy has one';
COMMENT ON COLUMN public.v_resolution.due_at IS 'the same as extended';
COMMENT ON COLUMN public.v_resolution.missed_at IS 'the first deadline that passed; never cleared';
COMMENT ON COLUMN public.v_resolution.missed_by IS 'who is accountable for the miss; null: nobody had time to prevent it';
COMMENT ON COLUMN public.v_resolution.closed_at IS 'closing time';
COMMENT ON COLUMN public.v_resolution.outcome IS 'as in v_case';
COMMENT ON COLUMN public.v_resolution.rep IS 'the owner, as of the closing; the answer counts for them';
COMMENT ON COLUMN public.v_resolution.unit IS 'their unit';
COMMENT ON COLUMN public.v_resolution.question IS 'asked, pending, commitment (waits for one, or for an answer to the customer), off, no-address, stopped, bounced or not-sent (see v_delivery); null: no resolution is claimed';
COMMENT ON COLUMN public.v_resolution.asked_at IS 'when "Is it resolved?" was sent';
COMMENT ON COLUMN public.v_resolution.address_corrected IS '1: staff had changed the customer''s address';
COMMENT ON COLUMN public.v_resolution.customer_confirmed IS 'customer''s answer: 1 resolved, 0 not resolved';
COMMENT ON COLUMN public.v_resolution.answered_at IS 'its time';
COMMENT ON COLUMN public.v_resolution.ended_at IS 'a no, a new response or a reopening; null: the current attempt';
CREATE VIEW public.v_response AS
 SELECT response.number,
    NULLIF(response.case_number, 0) AS case_number,
    ( SELECT name.text
           FROM public.name
          WHERE (name.number = response.source)) AS source,
    response.response_id,
    ( SELECT name.text
           FROM public.name
          WHERE (name.number = response.topic)) AS topic,
    response.partition,
    response.record_offset AS "offset",
    response.log,
        CASE
            WHEN (response.record_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((response.record_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS record_at,
    response.record_at AS record_at_us,
        CASE
            WHEN (response.submitted_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((response.submitted_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS submitted_at,
    response.submitted_at AS submitted_at_us,
        CASE response.submitted_note
            WHEN 0 THEN 'given'::text
            WHEN 1 THEN 'missing'::text
            WHEN 2 THEN 'unreadable'::text
            WHEN 3 THEN 'in-future'::text
            WHEN 4 THEN 'undated'::text
            WHEN 5 THEN 'edited'::text
            ELSE NULL::text
        END AS submitted_note,
        CASE
            WHEN (response.recorded_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((response.recorded_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS recorded_at,
    response.recorded_at AS recorded_at_us,
    response.fields,
    response.trail,
    response.traceparent,
        CASE
            WHEN (response.settles_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((response.settles_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS settles_at,
    response.settles_at AS settles_at_us,
    response.changes,
    response.is_withdrawn,
    response.item
   FROM public.response
  WHERE (NOT (response.case_number IN ( SELECT drill.case_number
           FROM public.drill
          WHERE (drill.case_number > 0))));
COMMENT ON VIEW public.v_response IS 'one row per flagged response';
COMMENT ON COLUMN public.v_response.number IS 'sequence number; an edited response gets a new one';
COMMENT ON COLUMN public.v_response.case_number IS 'case opened or joined; null: awaiting updates';
COMMENT ON COLUMN public.v_response.source IS 'source name';
COMMENT ON COLUMN public.v_response.response_id IS 'response ID, else TOPIC/PARTITION/OFFSET, plus /LOG unless that is 0';
COMMENT ON COLUMN public.v_response.topic IS 'position in Kafka; (manual): entered by staff, and the offset is a serial number';
COMMENT ON COLUMN public.v_response.partition IS 'position in Kafka';
COMMENT ON COLUMN public.v_response."offset" IS 'position in Kafka';
COMMENT ON COLUMN public.v_response.log IS 'topic incarnation, as in v_offset';
COMMENT ON COLUMN public.v_response.record_at IS 'Kafka timestamp';
COMMENT ON COLUMN public.v_response.submitted_at IS 'submission time';
COMMENT ON COLUMN public.v_response.submitted_note IS 'given; missing, unreadable, in-future (after record_at) or edited (score changed): record_at is used; undated: the arrival time is used';
COMMENT ON COLUMN public.v_response.recorded_at IS 'storage time; the wait counts as system delay';
COMMENT ON COLUMN public.v_response.fields IS 'mapped fields, as a JSON object';
COMMENT ON COLUMN public.v_response.trail IS 'rule and route evaluation, as JSON';
COMMENT ON COLUMN public.v_response.traceparent IS 'W3C trace context, if any';
COMMENT ON COLUMN public.v_response.settles_at IS 'end of the wait for updates; null: in a case';
COMMENT ON COLUMN public.v_response.changes IS 'number of edits; the Kafka position is the last edit''s';
COMMENT ON COLUMN public.v_response.is_withdrawn IS '1: no longer flagged after an edit';
COMMENT ON COLUMN public.v_response.item IS 'index in a batched record, from 0';
CREATE VIEW public.v_score AS
 SELECT to_char((('1970-01-01'::date + (score.day)::integer))::timestamp without time zone, 'YYYY-MM-DD'::text) AS day,
    score.source,
    NULLIF(score.unit, ''::text) AS unit,
    NULLIF(score.territory, ''::text) AS territory,
    NULLIF(score.department, ''::text) AS department,
    score.responses,
    (score.nps_9 + score.nps_10) AS promoters,
    (score.nps_7 + score.nps_8) AS passives,
    ((((((score.nps_0 + score.nps_1) + score.nps_2) + score.nps_3) + score.nps_4) + score.nps_5) + score.nps_6) AS detractors,
    ((((((((((score.csat_0 + score.csat_1) + score.csat_2) + score.csat_3) + score.csat_4) + score.csat_5) + score.csat_6) + score.csat_7) + score.csat_8) + score.csat_9) + score.csat_10) AS csat_responses,
    ((score.csat_8 + score.csat_9) + score.csat_10) AS csat_satisfied,
    ((((((((((score.ces_0 + score.ces_1) + score.ces_2) + score.ces_3) + score.ces_4) + score.ces_5) + score.ces_6) + score.ces_7) + score.ces_8) + score.ces_9) + score.ces_10) AS ces_responses,
    score.ces_sum AS ces_total
   FROM public.score;
COMMENT ON VIEW public.v_score IS 'daily score counts over all responses; sum the rows';
COMMENT ON COLUMN public.v_score.day IS 'day of submission, in time_zone';
COMMENT ON COLUMN public.v_score.source IS 'source name';
COMMENT ON COLUMN public.v_score.unit IS 'the routed owner''s unit';
COMMENT ON COLUMN public.v_score.territory IS 'as in the response; if anonymous, as in territories.csv';
COMMENT ON COLUMN public.v_score.department IS 'as in the response';
COMMENT ON COLUMN public.v_score.responses IS 'responses with at least one score';
COMMENT ON COLUMN public.v_score.promoters IS 'NPS 9 or 10';
COMMENT ON COLUMN public.v_score.passives IS 'NPS 7 or 8';
COMMENT ON COLUMN public.v_score.detractors IS 'NPS 0 to 6';
COMMENT ON COLUMN public.v_score.csat_responses IS 'responses with a CSAT score';
COMMENT ON COLUMN public.v_score.csat_satisfied IS 'those in the scale''s top quarter';
COMMENT ON COLUMN public.v_score.ces_responses IS 'responses with a CES score';
COMMENT ON COLUMN public.v_score.ces_total IS 'sum of their scores, rescaled to 0..1';
CREATE VIEW public.v_silence AS
 SELECT silence.number,
        CASE silence.state
            WHEN 0 THEN 'runs'::text
            WHEN 1 THEN 'ends-soon'::text
            WHEN 2 THEN 'ending'::text
            WHEN 3 THEN 'over'::text
            ELSE NULL::text
        END AS state,
    silence.rule,
    silence.source,
    silence.territory,
    silence.customer,
    silence.unit,
    silence.author,
    silence.reason,
        CASE
            WHEN (silence.began_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((silence.began_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS began_at,
    silence.began_at AS began_at_us,
        CASE
            WHEN (silence.ends_at < '253402300800000000'::bigint) THEN to_char(('1970-01-01 00:00:00'::timestamp without time zone + (((silence.ends_at / 1000))::double precision * '00:00:00.001'::interval)), 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'::text)
            ELSE NULL::text
        END AS ends_at,
    silence.ends_at AS ends_at_us,
    silence.changed_by
   FROM public.silence;
COMMENT ON VIEW public.v_silence IS 'one row per silence';
COMMENT ON COLUMN public.v_silence.number IS 'as shown by closedloopctl silences';
COMMENT ON COLUMN public.v_silence.state IS 'runs; ends-soon: author reminded; ending: releasing its cases; over';
COMMENT ON COLUMN public.v_silence.rule IS 'filter; null: any';
COMMENT ON COLUMN public.v_silence.source IS 'filter; null: any';
COMMENT ON COLUMN public.v_silence.territory IS 'filter; null: any';
COMMENT ON COLUMN public.v_silence.customer IS 'filter; null: any';
COMMENT ON COLUMN public.v_silence.unit IS 'filter; null: any';
COMMENT ON COLUMN public.v_silence.author IS 'person ID';
COMMENT ON COLUMN public.v_silence.reason IS 'the author''s reason';
COMMENT ON COLUMN public.v_silence.began_at IS 'start time';
COMMENT ON COLUMN public.v_silence.ends_at IS 'end time';
COMMENT ON COLUMN public.v_silence.changed_by IS 'who last extended or ended it';
INSERT INTO public.audit VALUES ('survey', 1799144796263376, NULL, 1799144796263376, NULL, 0, 0, NULL, NULL, 'responses', -7542205565093335240, NULL, NULL);
INSERT INTO public.case_event VALUES (1, 1, 0, 1799144796541896, NULL, '{"engine":5,"at":1799144796541896,"by":"survey","owner":"ana","submitted":1799144796518000,"window_ends":1799231196518000,"id":"01a2e562f1668972ae56d3dedab20181","informs_customer":1,"response":"r-1","source":"survey","customer":"c-1","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144796518000],[1,0,0,1,"ana",1799144916518000],[2,0,1,4,"joe",1799231196518000]]}');
INSERT INTO public.case_event VALUES (2, 1, 0, 1799144796541896, NULL, '{"engine":5,"at":1799144796541896,"by":"survey","owner":"ana","submitted":1799144796520000,"window_ends":1799231196520000,"id":"01a2e562f16887229e9932574b7cdf8f","informs_customer":1,"response":"r-2","source":"survey","customer":"c-2","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144796520000],[1,0,0,1,"ana",1799144916520000],[2,0,1,4,"joe",1799231196520000]]}');
INSERT INTO public.case_event VALUES (3, 1, 0, 1799144796541896, NULL, '{"engine":5,"at":1799144796541896,"by":"survey","owner":"ana","submitted":1799144796522000,"window_ends":1799231196522000,"id":"01a2e562f16a8a128bfe2922e4e7d551","informs_customer":1,"response":"r-3","source":"survey","customer":"c-3","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144796522000],[1,0,0,1,"ana",1799144916522000],[2,0,1,4,"joe",1799231196522000]]}');
INSERT INTO public.case_event VALUES (4, 1, 0, 1799144796541896, NULL, '{"engine":5,"at":1799144796541896,"by":"survey","owner":"ana","submitted":1799144796523000,"window_ends":1799231196523000,"id":"01a2e562f16b81039da0d608cdc5d38e","informs_customer":1,"response":"r-4","source":"survey","customer":"c-4","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144796523000],[1,0,0,1,"ana",1799144916523000],[2,0,1,4,"joe",1799231196523000]]}');
INSERT INTO public.case_event VALUES (5, 1, 0, 1799144796541896, NULL, '{"engine":5,"at":1799144796541896,"by":"survey","owner":"ana","submitted":1799144796524000,"window_ends":1799231196524000,"id":"01a2e562f16c861a961d71977d0aecd7","informs_customer":1,"response":"r-5","source":"survey","customer":"c-5","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144796524000],[1,0,0,1,"ana",1799144916524000],[2,0,1,4,"joe",1799231196524000]]}');
INSERT INTO public.case_event VALUES (6, 1, 0, 1799144796541896, NULL, '{"engine":5,"at":1799144796541896,"by":"survey","owner":"ana","submitted":1799144796526000,"window_ends":1799231196526000,"id":"01a2e562f16e84239a7356fcba6aaefb","informs_customer":1,"response":"r-6","source":"survey","customer":"c-6","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144796526000],[1,0,0,1,"ana",1799144916526000],[2,0,1,4,"joe",1799231196526000]]}');
INSERT INTO public.case_event VALUES (1, 2, 3, 1799144796572499, 'crm-1', '{"engine":5,"at":1799144796572499,"by":"ana","door":"closedloopctl","caller":"root","key":"crm-1","note":"Met her at the hotel","channel":"visit","result":"spoke","answers":1,"is_told":1,"worked":0,"resolve_by_policy":1799576796572499,"follow_ups":[[0,3,"ana",null,1799576796572499,1799547996572499,0]]}');
INSERT INTO public.case_event VALUES (2, 2, 3, 1799144796591299, NULL, '{"engine":5,"at":1799144796591299,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":0,"resolve_by_policy":1799576796591299,"follow_ups":[[0,3,"ana",null,1799576796591299,1799547996591299,0]]}');
INSERT INTO public.case_event VALUES (2, 3, 6, 1799144796607180, NULL, '{"engine":5,"at":1799144796607180,"by":"ana","door":"closedloopctl","caller":"root","cause":"billing","attempts_needed":3,"outcome":"recovered"}');
INSERT INTO public.case_event VALUES (3, 2, 2, 1799144796624939, NULL, '{"engine":5,"at":1799144796624939,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"voicemail","paused_until":1799231196624939,"apart_until":1799231196624939,"retry":1799227596522000,"is_told":1,"steps":[[1,0,0,1,"ana",1799231196624939],[2,0,1,4,"joe",1799231196624939]]}');
INSERT INTO public.case_event VALUES (4, 2, 5, 1799144796643857, NULL, '{"engine":5,"at":1799144796643857,"by":"joe","door":"closedloopctl","caller":"root","owner":"ben","is_told":1,"had_no_time":1,"steps":[[0,0,0,0,"ben",1799144796643857],[1,0,0,1,"ben",1799144916523000],[2,0,1,4,"joe",1799231196523000]],"tells":[[0,1,0,8,"ana",1799144796643857]]}');
INSERT INTO public.case_event VALUES (7, 1, 0, 1799144796687768, NULL, '{"engine":5,"at":1799144796687768,"by":"survey","owner":"ana","submitted":1799144796659000,"window_ends":1799231196659000,"id":"01a2e562f1f38f708d82895a7ffa3beb","informs_customer":1,"response":"r-7","source":"survey","customer":"c-7","account":2666458829069364,"territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":12000,"score":2,"steps":[[0,0,0,0,"ana",1799144796659000],[1,0,0,1,"ana",1799144916659000],[2,0,1,4,"joe",1799231196659000]]}');
INSERT INTO public.case_event VALUES (8, 1, 0, 1799144796687768, NULL, '{"engine":5,"at":1799144796687768,"by":"survey","owner":"ana","submitted":1799144796661000,"window_ends":1799231196661000,"id":"01a2e562f1f5858f88963432782a7ab5","informs_customer":1,"response":"r-8","source":"survey","customer":"c-8","account":1800052095590639,"territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":3000,"score":2,"steps":[[0,0,0,0,"ana",1799144796661000],[1,0,0,1,"ana",1799144916661000],[2,0,1,4,"joe",1799231196661000]]}');
INSERT INTO public.case_event VALUES (9, 1, 0, 1799144796687768, NULL, '{"engine":5,"at":1799144796687768,"by":"survey","owner":"ana","submitted":1799144796663000,"window_ends":1799231196663000,"id":"01a2e562f1f78388bf453baee14ea3b7","informs_customer":1,"response":"r-9","source":"survey","customer":"c-9","account":2666458829069364,"territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":12000,"score":2,"steps":[[0,0,0,0,"ana",1799144796663000],[1,0,0,1,"ana",1799144916663000],[2,0,1,4,"joe",1799231196663000]]}');
INSERT INTO public.case_event VALUES (7, 2, 3, 1799144797758415, NULL, '{"engine":5,"at":1799144797758415,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":1,"resolve_by_policy":1799576797758415,"follow_ups":[[0,3,"ana",null,1799576797758415,1799547997758415,0]]}');
INSERT INTO public.case_event VALUES (7, 3, 6, 1799144797783331, NULL, '{"engine":5,"at":1799144797783331,"by":"ana","door":"closedloopctl","caller":"root","cause":"delivery","attempts_needed":3,"outcome":"recovered"}');
INSERT INTO public.case_event VALUES (7, 4, 24, 1799144797806187, 'customer 7 1799144797783331 no', '{"engine":5,"at":1799144797806187,"by":"customer","door":"customer","key":"customer 7 1799144797783331 no","note":"Round 1","owner":"ana","submitted":1799144797806187,"window_ends":1799231197806187,"alert":1,"steps":[[1,0,0,1,"ana",1799144917806187],[2,0,1,4,"joe",1799231197806187]],"tells":[[0,0,0,7,"ana",1799144797806187],[0,0,1,34,"joe",1799144797806187]]}');
INSERT INTO public.case_event VALUES (7, 5, 3, 1799144797838378, NULL, '{"engine":5,"at":1799144797838378,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"worked":1,"own_work":0,"resolve_by_policy":1799576797838378,"follow_ups":[[0,3,"ana",null,1799576797838378,1799547997838378,0]]}');
INSERT INTO public.case_event VALUES (7, 6, 6, 1799144797862744, NULL, '{"engine":5,"at":1799144797862744,"by":"ana","door":"closedloopctl","caller":"root","cause":"delivery","attempts_needed":3,"outcome":"recovered"}');
INSERT INTO public.case_event VALUES (7, 7, 23, 1799144797879623, 'customer 7 1799144797862744 yes', '{"engine":5,"at":1799144797879623,"by":"customer","door":"customer","key":"customer 7 1799144797862744 yes","note":"Round 2","tells":[[0,0,0,35,"ana",1799144797879623]]}');
INSERT INTO public.case_event VALUES (8, 2, 3, 1799144797913908, NULL, '{"engine":5,"at":1799144797913908,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":1,"resolve_by_policy":1799576797913908,"follow_ups":[[0,3,"ana",null,1799576797913908,1799547997913908,0]]}');
INSERT INTO public.case_event VALUES (8, 3, 11, 1799144797937683, NULL, '{"engine":5,"at":1799144797937683,"by":"ana","door":"closedloopctl","caller":"root","note":"Refund","due":1799835997895000,"keeper":"ana","resolve_by_policy":1799576797913908,"follow_ups":[[3,2,"ana","Refund",1799835997895000,1799749597895000,0],[0,3,"ana",null,1799835997895000,1799807197895000,0]]}');
INSERT INTO public.case_event VALUES (8, 4, 19, 1799144797959722, NULL, '{"engine":5,"at":1799144797959722,"by":"ana","door":"closedloopctl","caller":"root","note":"Bank","due":1800181597895000,"keeps":3,"resolve_by_policy":1799576797913908,"follow_ups":[[3,2,"ana","Refund",1800181597895000,1800095197895000,0],[0,3,"ana",null,1800181597895000,1800152797895000,0]]}');
INSERT INTO public.case_event VALUES (9, 2, 3, 1799144797982455, NULL, '{"engine":5,"at":1799144797982455,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":1,"resolve_by_policy":1799576797982455,"follow_ups":[[0,3,"ana",null,1799576797982455,1799547997982455,0]]}');
INSERT INTO public.case_event VALUES (9, 3, 6, 1799144798005261, NULL, '{"engine":5,"at":1799144798005261,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"outcome":"lost","amount":5000}');
INSERT INTO public.case_event VALUES (8, 5, 0, 1799144798175857, NULL, '{"engine":5,"at":1799144798175857,"by":"clerk:2:former","door":"closedloopctl","caller":"root","owner":"ana","submitted":1799144798175857,"window_ends":1799231198175857,"id":"01a2e562f1f5858f88963432782a7ab5","informs_customer":1,"response":"call-2","source":"staff-entry","customer":"c-8","rule":"staff-entry","severity":1,"policy":"one-day","version":1,"name":"Tom","phone":"+442055500118","original_name":"Tom Berg","original_phone":"+44 20 5550 0108","is_corrected":1,"resets_attempts":1,"value":3000,"steps":[[0,0,0,0,"ana",1799144798175857],[1,0,0,1,"ana",1799144918175857],[2,0,1,4,"joe",1799231198175857]]}');
INSERT INTO public.case_event VALUES (10, 1, 0, 1799144798095126, NULL, '{"engine":5,"at":1799144798095126,"by":"clerk:2:former","door":"closedloopctl","caller":"root","owner":"ana","submitted":1799144798095126,"window_ends":1799231198095126,"id":"01a2e562f78f812685e276b1f9ff639c","informs_customer":1,"response":"call-1","source":"staff-entry","customer":"+442055500110","territory":"UKI","rule":"staff-entry","severity":1,"policy":"one-day","version":1,"steps":[[0,0,0,0,"ana",1799144798095126],[1,0,0,1,"ana",1799144918095126],[2,0,1,4,"joe",1799231198095126]]}');
INSERT INTO public.case_event VALUES (10, 2, 10, 1799144798295951, NULL, '{"engine":5,"at":1799144798295951,"by":"ana","door":"closedloopctl","caller":"root","paused_until":1799403998295088,"due":1799317598295088,"answers":1,"is_told":1,"own_work":0,"steps":[[1,0,0,1,"ana",1799403998295088],[2,0,1,4,"joe",1799403998295088]],"follow_ups":[[2,0,"ana",null,1799317598295088,1799319398295088,0,true]]}');
INSERT INTO public.case_event VALUES (10, 3, 25, 1799144798326444, NULL, '{"engine":5,"at":1799144798326444,"by":"ana","door":"closedloopctl","caller":"root","note":"Sorry","channel":"sms","result":"written","paused_until":1799403998295088,"apart_until":1799231198326444,"answers":1,"keeps_appointment":1,"steps":[[1,0,0,1,"ana",1799403998295088],[2,0,1,4,"joe",1799403998295088]]}');
INSERT INTO public.case_event VALUES (10, 4, 3, 1799144798352387, NULL, '{"engine":5,"at":1799144798352387,"by":"ana","door":"customer-reply","channel":"sms","result":"customer-replied","answers":1,"keeps_appointment":1,"worked":0,"resolve_by_policy":1799576798352387,"follow_ups":[[0,3,"ana",null,1799576798352387,1799547998352387,0]]}');
INSERT INTO public.case_event VALUES (10, 5, 15, 1799144798352387, 'customer 10 message 3 0 b9986eef', '{"engine":5,"at":1799144798352387,"by":"customer","door":"customer","key":"customer 10 message 3 0 b9986eef","note":"Please bring the invoice","wants_answer":1,"keeps_appointment":1,"tells":[[0,1,0,35,"ana",1799144798352387]],"follow_ups":[[5,5,"ana",null,1799231198352387,1799144918352387,0]]}');
INSERT INTO public.case_event VALUES (12, 1, 0, 1799144799354816, NULL, '{"engine":5,"at":1799144799354816,"by":"survey","owner":"ana","submitted":1799144799331000,"window_ends":1799231199331000,"id":"01a2e562fc63839cb728ba7d1d7b861e","informs_customer":1,"response":"r-12","source":"survey","customer":"c-12","account":8958630386664554,"territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":8000,"score":2,"steps":[[0,0,0,0,"ana",1799144799331000],[1,0,0,1,"ana",1799144919331000],[2,0,1,4,"joe",1799231199331000]]}');
INSERT INTO public.case_event VALUES (13, 1, 0, 1799144799354816, NULL, '{"engine":5,"at":1799144799354816,"by":"survey","owner":"vera","submitted":1799144799333000,"window_ends":1799231199333000,"id":"01a2e562fc658a42879a99b96e857358","informs_customer":1,"response":"r-13","source":"survey","customer":"c-13","territory":"10115","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"vera",1799144799333000],[1,0,0,1,"vera",1799144919333000],[2,0,1,4,"joe",1799231199333000]]}');
INSERT INTO public.case_event VALUES (14, 1, 0, 1799144799354816, NULL, '{"engine":5,"at":1799144799354816,"by":"survey","owner":"omar","submitted":1799144799335000,"window_ends":1799231199335000,"id":"01a2e562fc678d54978549e93e8bd9eb","informs_customer":1,"response":"r-14","source":"survey","customer":"c-14","territory":"West","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"omar",1799144799335000],[1,0,0,1,"omar",1799144919335000],[2,0,1,4,"joe",1799231199335000]]}');
INSERT INTO public.case_event VALUES (12, 2, 6, 1799144799434688, NULL, '{"engine":5,"at":1799144799434688,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"is_told":1,"outcome":"duplicate"}');
INSERT INTO public.case_event VALUES (14, 2, 15, 1799144799456566, NULL, '{"engine":5,"at":1799144799456566,"by":"joe","door":"closedloopctl","caller":"root","note":"Urgent","tells":[[0,0,0,35,"omar",1799144799456566]]}');
INSERT INTO public.case_event VALUES (11, 1, 0, 1799144799354816, NULL, '{"engine":5,"at":1799144799354816,"by":"survey","owner":"ana","submitted":1799144799329000,"window_ends":1799231199329000,"id":"01a2e562fc6188b88522fe16e4d74c7b","informs_customer":1,"source":"survey","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":8000,"score":2,"steps":[[0,0,0,0,"ana",1799144799329000],[1,0,0,1,"ana",1799144919329000],[2,0,1,4,"joe",1799231199329000]]}');
INSERT INTO public.case_event VALUES (11, 4, 17, 1799144799501668, NULL, '{"engine":5,"at":1799144799501668,"by":"administrator"}');
INSERT INTO public.case_event VALUES (11, 2, 3, 1799144799393560, NULL, '{"engine":5,"at":1799144799393560,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":0,"resolve_by_policy":1799576799393560,"follow_ups":[[0,3,"ana",null,1799576799393560,1799547999393560,0]]}');
INSERT INTO public.case_event VALUES (11, 3, 6, 1799144799412503, NULL, '{"engine":5,"at":1799144799412503,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"outcome":"lost","amount":3000}');
INSERT INTO public.case_event VALUES (15, 1, 0, 1799144799555117, NULL, '{"engine":5,"at":1799144799555117,"by":"survey","owner":"vera","submitted":1799144799530000,"window_ends":1799231199530000,"id":"01a2e562fd2a8c289ac81204aebd9046","informs_customer":1,"response":"r-15","source":"survey","customer":"c-15","territory":"10115","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"vera",1799144799530000],[1,0,0,1,"vera",1799144919530000],[2,0,1,4,"joe",1799231199530000]]}');
INSERT INTO public.case_event VALUES (16, 1, 0, 1799144799555117, NULL, '{"engine":5,"at":1799144799555117,"by":"survey","owner":"ana","submitted":1799144799533000,"window_ends":1799231199533000,"id":"01a2e562fd2d8b4cb0f9d5e7ded9277e","informs_customer":1,"response":"r-16","source":"survey","customer":"c-16","account":5231373227650459,"territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"value":950,"score":2,"steps":[[0,0,0,0,"ana",1799144799533000],[1,0,0,1,"ana",1799144919533000],[2,0,1,4,"joe",1799231199533000]]}');
INSERT INTO public.case_event VALUES (17, 1, 0, 1799144799555117, NULL, '{"engine":5,"at":1799144799555117,"by":"survey","owner":"ana","submitted":1799144799535000,"window_ends":1799231199535000,"id":"01a2e562fd2f886c8aba05d8b42a0573","informs_customer":1,"response":"r-17","source":"survey","customer":"c-17","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"steps":[[0,0,0,0,"ana",1799144799535000],[1,0,0,1,"ana",1799144919535000],[2,0,1,4,"joe",1799231199535000]]}');
INSERT INTO public.case_event VALUES (15, 2, 25, 1799144800428516, NULL, '{"engine":5,"at":1799144800428516,"by":"vera","door":"closedloopctl","caller":"root","note":"Sorry","channel":"sms","result":"written","paused_until":1799231200428516,"apart_until":1799231200428516,"retry":1799227599530000,"answers":1,"is_told":1,"steps":[[1,0,0,1,"vera",1799231200428516],[2,0,1,4,"joe",1799231200428516]]}');
INSERT INTO public.case_event VALUES (15, 3, 3, 1799144800448509, NULL, '{"engine":5,"at":1799144800448509,"by":"vera","door":"customer-reply","channel":"sms","result":"customer-replied","answers":1,"worked":0,"resolve_by_policy":1799576800448509,"follow_ups":[[0,3,"vera",null,1799576800448509,1799548000448509,0]]}');
INSERT INTO public.case_event VALUES (15, 4, 15, 1799144800448509, 'customer 15 message 2 0 51a2afec', '{"engine":5,"at":1799144800448509,"by":"customer","door":"customer","key":"customer 15 message 2 0 51a2afec","note":"The valve still drips","wants_answer":1,"tells":[[0,1,0,35,"vera",1799144800448509]],"follow_ups":[[4,5,"vera",null,1799231200448509,1799144920448509,0]]}');
INSERT INTO public.case_event VALUES (16, 2, 6, 1799144800469594, NULL, '{"engine":5,"at":1799144800469594,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"is_told":1,"outcome":"lost"}');
INSERT INTO public.case_event VALUES (16, 3, 21, 1799144800494174, NULL, '{"engine":5,"at":1799144800494174,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"outcome":"lost","amount":400}');
INSERT INTO public.case_event VALUES (17, 2, 3, 1799144800513256, NULL, '{"engine":5,"at":1799144800513256,"by":"ana","door":"closedloopctl","caller":"root","channel":"phone","result":"spoke","answers":1,"is_told":1,"worked":0,"resolve_by_policy":1799576800513256,"follow_ups":[[0,3,"ana",null,1799576800513256,1799548000513256,0]]}');
INSERT INTO public.case_event VALUES (17, 3, 6, 1799144800533239, NULL, '{"engine":5,"at":1799144800533239,"by":"ana","door":"closedloopctl","caller":"root","attempts_needed":3,"outcome":"recovered"}');
INSERT INTO public.case_event VALUES (17, 4, 24, 1799144800552212, NULL, '{"engine":5,"at":1799144800552212,"by":"ana","door":"closedloopctl","caller":"root","owner":"ana","submitted":1799144800552212,"window_ends":1799231200552212,"answers":1,"marked":1,"alert":1,"steps":[[1,0,0,1,"ana",1799144920552212],[2,0,1,4,"joe",1799231200552212]],"tells":[[0,0,0,7,"ana",1799144800552212],[0,0,1,34,"joe",1799144800552212]]}');
INSERT INTO public.case_event VALUES (18, 1, 0, 1799144801461649, NULL, '{"engine":5,"at":1799144801461649,"by":"survey","owner":"ana","mode":2,"submitted":1796552801439000,"window_ends":1796639201439000,"id":"01a24ae43c9f8bc0bda4054a45733acf","response":"r-18","source":"survey","customer":"c-18","territory":"UKI","rule":"detractor","severity":1,"policy":"one-day","version":1,"score":2,"our_delay":2592000000000,"lacks_time":1,"steps":[]}');
INSERT INTO public.cases VALUES (5, '\x01a2e562f16c861a961d71977d0aecd7', 1, 'c-5', 'UKI', 'detractor', 1, 1799144796541896, 1, 0, 1, 1, 1, 'ana', 0, 1799144796524000, 1799231196524000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, NULL, NULL, NULL, NULL, NULL, 0, 1799144916524000, '[[1,0,0,1,"ana",1799144916524000],[2,0,1,4,"joe",1799231196524000]]', 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144796524000, 1799231196524000, NULL, NULL, NULL, NULL, 2, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 0, 0, NULL, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, 5, 0);
INSERT INTO public.cases VALUES (6, '\x01a2e562f16e84239a7356fcba6aaefb', 1, 'c-6', 'UKI', 'detractor', 1, 1799144796541896, 1, 0, 1, 1, 1, 'ana', 0, 1799144796526000, 1799231196526000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, NULL, NULL, NULL, NULL, NULL, 0, 1799144916526000, '[[1,0,0,1,"ana",1799144916526000],[2,0,1,4,"joe",1799231196526000]]', 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144796526000, 1799231196526000, NULL, NULL, NULL, NULL, 2, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 0, 0, NULL, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, 6, 0);
INSERT INTO public.cases VALUES (1, '\x01a2e562f1668972ae56d3dedab20181', 1, 'c-1', 'UKI', 'detractor', 1, 1799144796541896, 2, 0, 1, 1, 2, 'ana', 0, 1799144796518000, 1799231196518000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, 1799144796572499, 1799144796572499, NULL, NULL, NULL, 0, 1799547996572499, NULL, 0, NULL, NULL, '[[0,3,"ana",null,1799576796572499,1799547996572499,0]]', NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144796518000, 1799231196518000, NULL, NULL, NULL, NULL, 2, NULL, 0, 1, 0, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 0, 0, NULL, 0, 1, 1799576796572499, NULL, NULL, 1799576796572499, 0, NULL, 0, '[[2,-1,0,0,0,1799144796572499,1799576796572499,1799576796572499,0,0,0,0,"ana",null,null,null]]', NULL, NULL, NULL, NULL, NULL, 1, 0);
INSERT INTO public.cases VALUES (2, '\x01a2e562f16887229e9932574b7cdf8f', 1, 'c-2', 'UKI', 'detractor', 1, 1799144796541896, 3, 0, 1, 1, 3, 'ana', 0, 1799144796520000, 1799231196520000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, 1799144796591299, 1799144796591299, 1799144796607180, 'recovered', 'billing', 0, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144796520000, 1799231196520000, NULL, NULL, NULL, NULL, 2, NULL, 0, 1, 0, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 0, 0, NULL, 0, 1, 1799576796591299, NULL, NULL, 1799576796591299, 0, NULL, 0, '[[2,0,0,0,0,1799144796591299,1799576796591299,1799576796591299,0,1799144796607180,0,0,"ana",null,null,null]]', NULL, NULL, NULL, NULL, NULL, 2, 0);
INSERT INTO public.cases VALUES (3, '\x01a2e562f16a8a128bfe2922e4e7d551', 1, 'c-3', 'UKI', 'detractor', 1, 1799144796541896, 1, 0, 1, 1, 2, 'ana', 0, 1799144796522000, 1799231196522000, NULL, 1799231196624939, 1, 1799144796624939, 'voicemail', 'phone', 0, 1, NULL, NULL, NULL, NULL, NULL, 0, 1799231196624939, '[[1,0,0,1,"ana",1799231196624939],[2,0,1,4,"joe",1799231196624939]]', 1, 1799231196624939, NULL, NULL, NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144796522000, 1799231196522000, NULL, NULL, NULL, NULL, 2, NULL, 0, 1, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 0, 0, 1799227596522000, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, 3, 0);
INSERT INTO public.cases VALUES (4, '\x01a2e562f16b81039da0d608cdc5d38e', 1, 'c-4', 'UKI', 'detractor', 1, 1799144796541896, 1, 0, 1, 2, 2, 'ben', 0, 1799144796523000, 1799231196523000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, NULL, NULL, NULL, NULL, NULL, 0, 1799144916523000, '[[1,0,0,1,"ben",1799144916523000],[2,0,1,4,"joe",1799231196523000]]', 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144796523000, 1799231196523000, NULL, NULL, NULL, NULL, 2, NULL, 0, 1, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, '[[1799144796523000,1799231196523000,0,0,1799144796643857,2,0,"ben",null,null,null]]', 0, 0, NULL, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, 4, 0);
INSERT INTO public.cases VALUES (7, '\x01a2e562f1f38f708d82895a7ffa3beb', 1, 'c-7', 'UKI', 'detractor', 1, 1799144796687768, 3, 0, 1, 2, 7, 'ana', 0, 1799144797806187, 1799231197806187, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, 1799144797758415, 1799144797838378, 1799144797862744, 'recovered', 'delivery', 0, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 2666458829069364, 0, NULL, NULL, NULL, 0, 0, 1799144796659000, 1799231196659000, NULL, NULL, NULL, 12000, 2, NULL, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 0, 0, '[[1799144796659000,1799231196659000,1799144797758415,0,0,1,0,"ana",null,null,null],[1799144797806187,1799231197806187,1799144797838378,0,0,2,0,"ana",null,null,null,0]]', 0, 0, NULL, 0, 1, 1799576797838378, NULL, NULL, 1799576797838378, 2, 1799144797791745, 0, '[[2,0,1,0,0,1799144797758415,1799576797758415,1799576797758415,0,1799144797783331,1799144797806187,1799144797806187,"ana",null,null,null],[5,0,2,0,0,1799144797838378,1799576797838378,1799576797838378,0,1799144797862744,1799144797879623,0,"ana",null,null,null]]', NULL, NULL, NULL, NULL, NULL, 7, 0);
INSERT INTO public.cases VALUES (8, '\x01a2e562f1f5858f88963432782a7ab5', 1, 'c-8', 'UKI', 'detractor', 1, 1799144796687768, 1, 0, 1, 2, 5, 'ana', 0, 1799144798175857, 1799231198175857, NULL, NULL, 0, NULL, NULL, NULL, 0, 2, 1799144797913908, NULL, NULL, NULL, NULL, 0, 1799144918175857, '[[1,0,0,1,"ana",1799144918175857],[2,0,1,4,"joe",1799231198175857]]', 0, NULL, NULL, '[[3,2,"ana","Refund",1800181597895000,1800095197895000,0]]', 1799144918175857, 0, NULL, 0, 1800052095590639, 0, NULL, NULL, NULL, 0, 0, 1799144796661000, 1799231196661000, NULL, NULL, NULL, 3000, 2, NULL, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1, 0, '[[1799144796661000,1799231196661000,1799144797913908,0,0,1,0,"ana",null,null,null],[1799144798175857,1799231198175857,0,0,0,2,0,"ana",null,null,null,null,true]]', 1, 0, NULL, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, '[[2,-1,0,0,0,1799144797913908,1799576797913908,1800181597895000,0,0,0,0,"ana",null,null,null]]', NULL, NULL, NULL, NULL, NULL, 8, 0);
INSERT INTO public.cases VALUES (9, '\x01a2e562f1f78388bf453baee14ea3b7', 1, 'c-9', 'UKI', 'detractor', 1, 1799144796687768, 3, 0, 1, 1, 3, 'ana', 0, 1799144796663000, 1799231196663000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, 1799144797982455, 1799144797982455, 1799144798005261, 'lost', NULL, 0, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 2666458829069364, 0, NULL, NULL, NULL, 0, 0, 1799144796663000, 1799231196663000, NULL, NULL, NULL, 12000, 2, 5000, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 0, 0, NULL, 0, 1, 1799576797982455, NULL, NULL, 1799576797982455, 0, NULL, 0, '[[2,2,0,0,0,1799144797982455,1799576797982455,1799576797982455,0,1799144798005261,0,0,"ana",null,null,null]]', NULL, NULL, NULL, NULL, NULL, 7, 0);
INSERT INTO public.cases VALUES (10, '\x01a2e562f78f812685e276b1f9ff639c', 3, '+442055500110', 'UKI', 'staff-entry', 1, 1799144798095126, 2, 0, 1, 1, 5, 'ana', 0, 1799144798095126, 1799231198095126, NULL, 1799403998295088, 1, 1799144798326444, 'written', 'sms', 0, 1, 1799144798352387, 1799144798352387, NULL, NULL, NULL, 0, 1799144918352387, NULL, 0, NULL, NULL, '[[2,0,"ana",null,1799317598295088,1799319398295088,0,true],[0,3,"ana",null,1799576798352387,1799547998352387,0],[5,5,"ana",null,1799231198352387,1799144918352387,0]]', NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144798095126, 1799231198095126, NULL, NULL, NULL, NULL, NULL, NULL, 0, 1, 0, NULL, NULL, NULL, NULL, 0, 0, 0, '[[1799144798095126,1799231198095126,1799144798295951,0,0,1,0,"ana",null,null,null,0]]', 1, 1, NULL, 5, 1, 1799576798352387, 1799144798295951, NULL, 1799576798352387, 0, NULL, 0, '[[4,-1,0,0,0,1799144798352387,1799576798352387,1799576798352387,0,0,0,0,"ana",null,null,null]]', NULL, NULL, NULL, NULL, NULL, 10, 0);
INSERT INTO public.cases VALUES (13, '\x01a2e562fc658a42879a99b96e857358', 1, 'c-13', '10115', 'detractor', 1, 1799144799354816, 1, 0, 1, 1, 1, 'vera', 0, 1799144799333000, 1799231199333000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, NULL, NULL, NULL, NULL, NULL, 0, 1799144919333000, '[[1,0,0,1,"vera",1799144919333000],[2,0,1,4,"joe",1799231199333000]]', 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144799333000, 1799231199333000, NULL, NULL, NULL, NULL, 2, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 0, 0, NULL, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, 13, 0);
INSERT INTO public.cases VALUES (12, '\x01a2e562fc63839cb728ba7d1d7b861e', 1, 'c-12', 'UKI', 'detractor', 1, 1799144799354816, 3, 0, 1, 1, 2, 'ana', 0, 1799144799331000, 1799231199331000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, NULL, NULL, 1799144799434688, 'duplicate', NULL, 0, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 8958630386664554, 0, NULL, NULL, NULL, 0, 0, 1799144799331000, 1799231199331000, NULL, NULL, NULL, 8000, 2, NULL, 0, 1, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 0, 0, NULL, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, 11, 0);
INSERT INTO public.cases VALUES (14, '\x01a2e562fc678d54978549e93e8bd9eb', 1, 'c-14', 'West', 'detractor', 1, 1799144799354816, 1, 0, 1, 1, 2, 'omar', 0, 1799144799335000, 1799231199335000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, NULL, NULL, NULL, NULL, NULL, 0, 1799144919335000, '[[1,0,0,1,"omar",1799144919335000],[2,0,1,4,"joe",1799231199335000]]', 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144799335000, 1799231199335000, NULL, NULL, NULL, NULL, 2, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 0, 0, NULL, 2, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, 14, 0);
INSERT INTO public.cases VALUES (11, '\x01a2e562fc6188b88522fe16e4d74c7b', 1, NULL, 'UKI', 'detractor', 1, 1799144799354816, 3, 0, 1, 1, 4, 'ana', 0, 1799144799329000, 1799231199329000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, 1799144799393560, 1799144799393560, 1799144799412503, 'lost', NULL, 0, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 0, NULL, 1799144799501668, NULL, 0, 0, 1799144799329000, 1799231199329000, NULL, NULL, NULL, 8000, 2, 3000, 0, 1, 0, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 0, 0, NULL, 0, 1, 1799576799393560, NULL, NULL, 1799576799393560, 0, NULL, 0, '[[2,2,0,0,0,1799144799393560,1799576799393560,1799576799393560,0,1799144799412503,0,0,"ana",null,null,null]]', NULL, NULL, NULL, NULL, NULL, 11, 0);
INSERT INTO public.cases VALUES (15, '\x01a2e562fd2a8c289ac81204aebd9046', 1, 'c-15', '10115', 'detractor', 1, 1799144799555117, 2, 0, 1, 1, 4, 'vera', 0, 1799144799530000, 1799231199530000, NULL, 1799231200428516, 1, 1799144800428516, 'written', 'sms', 0, 1, 1799144800448509, 1799144800448509, NULL, NULL, NULL, 0, 1799144920448509, NULL, 0, NULL, NULL, '[[0,3,"vera",null,1799576800448509,1799548000448509,0],[4,5,"vera",null,1799231200448509,1799144920448509,0]]', NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144799530000, 1799231199530000, NULL, NULL, NULL, NULL, 2, NULL, 0, 1, 0, NULL, NULL, NULL, NULL, 0, 0, 0, NULL, 1, 0, NULL, 4, 1, 1799576800448509, NULL, NULL, 1799576800448509, 0, NULL, 0, '[[3,-1,0,0,0,1799144800448509,1799576800448509,1799576800448509,0,0,0,0,"vera",null,null,null]]', NULL, NULL, NULL, NULL, NULL, 15, 0);
INSERT INTO public.cases VALUES (16, '\x01a2e562fd2d8b4cb0f9d5e7ded9277e', 1, 'c-16', 'UKI', 'detractor', 1, 1799144799555117, 3, 0, 1, 1, 3, 'ana', 0, 1799144799533000, 1799231199533000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, NULL, NULL, 1799144800469594, 'lost', NULL, 0, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 5231373227650459, 0, NULL, NULL, NULL, 0, 0, 1799144799533000, 1799231199533000, NULL, NULL, NULL, 950, 2, 400, 0, 1, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, '[[1799144799533000,1799231199533000,0,0,0,1,1,"ana",null,null,null]]', 0, 0, NULL, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, '[[2,2,0,0,0,1799144800469594,0,0,0,1799144800469594,0,0,"ana",null,null,null]]', NULL, NULL, NULL, NULL, NULL, 16, 0);
INSERT INTO public.cases VALUES (17, '\x01a2e562fd2f886c8aba05d8b42a0573', 1, 'c-17', 'UKI', 'detractor', 1, 1799144799555117, 1, 0, 1, 2, 4, 'ana', 0, 1799144800552212, 1799231200552212, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, 1799144800513256, NULL, NULL, NULL, NULL, 0, 1799144920552212, '[[1,0,0,1,"ana",1799144920552212],[2,0,1,4,"joe",1799231200552212]]', 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 0, 0, 1799144799535000, 1799231199535000, NULL, NULL, NULL, NULL, 2, NULL, 0, 1, 0, NULL, NULL, NULL, NULL, 0, 0, 0, '[[1799144799535000,1799231199535000,1799144800513256,0,0,1,0,"ana",null,null,null],[1799144800552212,1799231200552212,0,0,0,2,0,"ana",null,null,null]]', 0, 0, NULL, 0, 1, NULL, NULL, NULL, NULL, 1, NULL, 0, '[[2,0,1,0,0,1799144800513256,1799576800513256,1799576800513256,0,1799144800533239,1799144800552212,1799144800552212,"ana",null,null,null]]', NULL, NULL, NULL, NULL, NULL, 17, 0);
INSERT INTO public.cases VALUES (18, '\x01a24ae43c9f8bc0bda4054a45733acf', 1, 'c-18', 'UKI', 'detractor', 1, 1799144801461649, 1, 2, 1, 1, 1, 'ana', 0, 1796552801439000, 1796639201439000, NULL, NULL, 0, NULL, NULL, NULL, 0, 1, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 0, NULL, NULL, NULL, 2, 0, 1796552801439000, 1796639201439000, NULL, NULL, NULL, NULL, 2, NULL, 2592000000000, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, NULL, 0, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, 18, 1);
INSERT INTO public.channel_state VALUES ('busy', 1799144799364092, 1799144949364092, 'HTTP 429, retry after 150 s');
INSERT INTO public.counted_ids VALUES (6, '\xb129773d68c1c97471e92a941b248b310138e550a497b7e10116979f34c6988c814fa0166d2ec90c0126d93acd4ce88c');
INSERT INTO public.counted_ids VALUES (9, '\xc15e66ec69f7cc6441fac0785493114a21aa7c17ab62406d');
INSERT INTO public.counted_ids VALUES (13, '\x21766b2da1a1fac371d49a122dc579feb1d1aeecb875d78521b18ec25b080958');
INSERT INTO public.counted_ids VALUES (16, '\x41849bdab413cba041a61947667052316195376aea123b89');
INSERT INTO public.counted_ids VALUES (17, '\x519a84c4a496169f');
INSERT INTO public.customer_log VALUES (1, '1b7e3b447a736533', 1, 1799144797694877, 7, 24, 'We have received your feedback
Thank you for your feedback. Ana Lima will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO public.customer_log VALUES (2, 'e0fddb461564973c', 1, 1799144797721497, 8, 27, 'We have received your feedback
Thank you for your feedback. Ana Lima will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO public.customer_log VALUES (3, 'e17b819f07d52012', 1, 1799144797721497, 9, 30, 'We have received your feedback
Thank you for your feedback. Ana Lima will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO public.customer_log VALUES (4, '1b7e3b447a736533', 0, 1799144797783331, 7, 32, 'Have we resolved your problem?
Ana Lima has followed up on the feedback you sent on 5 Jan 2027.
Please let us know whether your problem has been resolved. If it hasn''t, we''ll contact you again.
Boilers Ltd');
INSERT INTO public.customer_log VALUES (5, '1b7e3b447a736533', 0, 1799144797862744, 7, 35, 'Have we resolved your problem?
Ana Lima has followed up on the feedback you sent on 5 Jan 2027.
Please let us know whether your problem has been resolved. If it hasn''t, we''ll contact you again.
Boilers Ltd');
INSERT INTO public.customer_log VALUES (6, 'e9a5fd6e6335d322', 1, 1799144798134373, 10, 41, 'We have received your feedback
Thank you for your feedback. Ana Lima will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO public.customer_log VALUES (7, 'eda5024c58d4c5b9', 1, 1799144798209624, 8, 44, 'We have received your feedback
Thank you for your feedback. Ana Lima will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO public.customer_log VALUES (8, 'e9a5fd6e6335d322', 0, 1799144798295951, 10, 45, 'Your appointment with us
Your appointment with Ana Lima is confirmed for:
Thu 7 Jan 2027 11:26 (Europe/Berlin)
Boilers Ltd');
INSERT INTO public.customer_log VALUES (9, 'e9a5fd6e6335d322', 0, 1799144798326444, 10, 46, 'A message from Ana Lima about your feedback
Sorry
Boilers Ltd');
INSERT INTO public.customer_log VALUES (10, 'abe7ff71a301f6b2', 1, 1799144800394744, 15, 67, 'We have received your feedback
Thank you for your feedback. Vera Holm will be in touch.
Let us know a good time to call.
Boilers Ltd');
INSERT INTO public.customer_log VALUES (11, 'abe7ff71a301f6b2', 0, 1799144800428516, 15, 75, 'A message from Vera Holm about your feedback
Sorry
Boilers Ltd');
INSERT INTO public.dead_letter VALUES (1, 'responses', 0, 0, 1799144796534000, 'not JSON', NULL, '\x6e6f74204a534f4e', '[]', 1799144796541896, 0, 10, 0);
INSERT INTO public.delivery VALUES (1, 1, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144796518000, NULL, 1799144796554713, 1799144796554713, 1, 200, 'HTTP 200', 23896, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (15, 5, 0, -4, 0, 1, 'channel:crm', 'crm', 8, 45, 1, 1799144796541896, NULL, 1799144796554713, 1799144796554713, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (18, 6, 0, -4, 0, 1, 'channel:crm', 'crm', 8, 45, 1, 1799144796541896, NULL, 1799144796572499, 1799144796572499, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (4, 2, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144796520000, NULL, 1799144796572499, 1799144796572499, 1, 200, 'HTTP 200', 21896, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (7, 3, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144796522000, NULL, 1799144796572499, 1799144796572499, 1, 200, 'HTTP 200', 19896, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (10, 4, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144796523000, NULL, 1799144796572499, 1799144796572499, 1, 200, 'HTTP 200', 18896, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (13, 5, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144796524000, NULL, 1799144796572499, 1799144796572499, 1, 200, 'HTTP 200', 17896, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (16, 6, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144796526000, NULL, 1799144796572499, 1799144796572499, 1, 200, 'HTTP 200', 15896, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (3, 1, 0, -4, 1, 2, 'channel:crm', 'crm', 8, 45, 1, 1799144796572499, NULL, 1799144796591299, 1799144796591299, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (6, 2, 0, -4, 2, 3, 'channel:crm', 'crm', 8, 45, 1, 1799144796607180, NULL, 1799144796643857, 1799144796643857, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (9, 3, 0, -4, 1, 2, 'channel:crm', 'crm', 8, 45, 1, 1799144796624939, NULL, 1799144796643857, 1799144796643857, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (12, 4, 0, -4, 1, 2, 'channel:crm', 'crm', 8, 45, 1, 1799144796643857, NULL, 1799144796683268, 1799144796683268, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (2, 1, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144796541896, NULL, NULL, 1799144797555521, 0, 0, 'not sent: the case has changed', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (5, 2, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144796541896, NULL, NULL, 1799144797574340, 0, 0, 'not sent: the case has changed', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (8, 3, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144796541896, NULL, NULL, 1799144797574340, 0, 0, 'not sent: the case has changed', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (14, 5, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144796541896, NULL, NULL, 1799144797574340, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (11, 4, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144796541896, NULL, NULL, 1799144797685140, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (21, 4, 2, -2, 1, 2, 'ana', 'hook', 0, 8, 1, 1799144796643857, NULL, 1799144796683268, 1799144796683268, 1, 200, 'HTTP 200', 0, 0, 'Ben Okoye', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (22, 4, 2, 0, 0, 2, 'ben', 'chat', 0, 0, 1, 1799144796643857, NULL, 1799144796683268, 1799144796683268, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (23, 7, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144796659000, NULL, 1799144796692984, 1799144796692984, 1, 200, 'HTTP 200', 28768, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (26, 8, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144796661000, NULL, 1799144796719582, 1799144796719582, 1, 200, 'HTTP 200', 26768, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (29, 9, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144796663000, NULL, 1799144796719582, 1799144796719582, 1, 200, 'HTTP 200', 24768, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (17, 6, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144796541896, NULL, NULL, 1799144797574340, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (19, 2, 1, -268435496, 3, 3, 'customer', 'sms:customers', 10, 40, 3, 1799144796607180, NULL, NULL, 1799144797609004, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (20, 3, 1, -268435494, 0, 2, 'customer', 'sms:customers', 10, 38, 3, 1799144796624939, NULL, NULL, 1799144797626763, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (24, 7, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 1, 1799144796687768, NULL, 1799144797721497, 1799144797721497, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (27, 8, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 1, 1799144796687768, NULL, 1799144797725691, 1799144797725691, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (30, 9, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 1, 1799144796687768, NULL, 1799144797753507, 1799144797753507, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (32, 7, 1, -268435496, 3, 3, 'customer', 'sms:customers', 10, 40, 1, 1799144797783331, NULL, 1799144797791745, 1799144797791745, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (33, 7, 2, -4, 0, 4, 'ana', 'hook', 0, 7, 1, 1799144797806187, NULL, 1799144797815601, 1799144797815601, 1, 200, 'HTTP 200', 0, 0, 'Der Kunde sagt, dass es nicht gelöst ist: “Round 1”', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (34, 7, 2, -4, 0, 4, 'joe', 'hook', 1, 34, 1, 1799144797806187, NULL, 1799144797815601, 1799144797815601, 1, 200, 'HTTP 200', 0, 0, 'The customer says the problem is not resolved: “Round 1”', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (35, 7, 2, -268435496, 6, 6, 'customer', 'sms:customers', 10, 40, 1, 1799144797862744, NULL, 1799144797870649, 1799144797870649, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (36, 7, 2, -7, 0, 7, 'ana', 'hook', 0, 35, 1, 1799144797879623, NULL, 1799144797890634, 1799144797890634, 1, 200, 'HTTP 200', 0, 0, 'Der Kunde bestätigt, dass es gelöst ist: “Round 2”', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (25, 7, 0, -4, 6, 7, 'channel:crm', 'crm', 8, 45, 1, 1799144797879623, NULL, 1799144797890634, 1799144797890634, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (39, 0, 1, -1, 39, 3, 'joe', 'hook', 1, 25, 0, 1799222400000000, 1799222400000000, NULL, NULL, 0, 0, NULL, 0, 0, 'summary', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (38, 9, 1, -3, 38, 3, 'joe', 'hook', 1, 48, 0, 1799144798005261, NULL, NULL, NULL, 0, 0, NULL, 0, 0, 'Closed by Ana Lima. Revenue lost: €5,000.', NULL, NULL, NULL, NULL, 4, 39, -3472798680207486606, 0);
INSERT INTO public.delivery VALUES (31, 9, 0, -4, 2, 3, 'channel:crm', 'crm', 8, 45, 1, 1799144798005261, NULL, 1799144798070012, 1799144798070012, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (37, 9, 1, -3, 37, 3, 'joe', 'hook', 1, 47, 1, 1799144798005261, NULL, 1799144798032637, 1799144798032637, 1, 200, 'HTTP 200', 0, 0, 'Closed by Ana Lima. Revenue lost: €5,000.', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (40, 10, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144798095126, NULL, 1799144798134373, 1799144798134373, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (41, 10, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 1, 1799144798095126, NULL, 1799144798165156, 1799144798165156, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (43, 8, 2, 0, 0, 5, 'ana', 'hook', 0, 0, 1, 1799144798175857, NULL, 1799144798209624, 1799144798209624, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (28, 8, 0, -4, 4, 5, 'channel:crm', 'crm', 8, 45, 1, 1799144798175857, NULL, 1799144798209624, 1799144798209624, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (44, 8, 2, -268435493, 0, 5, 'customer', 'sms:customers', 10, 37, 1, 1799144798175857, NULL, 1799144798257960, 1799144798257960, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (45, 10, 1, -268435495, 2, 2, 'customer', 'sms:customers', 10, 39, 1, 1799144798295951, NULL, 1799144798326444, 1799144798326444, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (46, 10, 1, -268435499, 3, 3, 'customer', 'sms:customers', 10, 43, 1, 1799144798326444, NULL, 1799144798346104, 1799144798346104, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (47, 10, 1, -5, 1, 5, 'ana', 'hook', 0, 35, 1, 1799144798352387, NULL, 1799144798366405, 1799144798366405, 1, 200, 'HTTP 200', 0, 0, 'Der Kunde schreibt: “Please bring the invoice”', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (42, 10, 0, -4, 4, 5, 'channel:crm', 'crm', 8, 45, 1, 1799144798352387, NULL, 1799144798366405, 1799144798366405, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (49, 0, 1, -1, 49, 0, 'ana', 'hook', 0, 25, 0, 1799218800000000, 1799218800000000, NULL, NULL, 0, 0, NULL, 0, 0, 'summary', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (48, 0, 0, -1, 48, 0, 'ana', 'hook', 0, 46, 0, 1799144799354816, NULL, NULL, NULL, 0, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, 4, 49, 0, 0);
INSERT INTO public.delivery VALUES (54, 12, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144799354816, NULL, NULL, 1799144799354816, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (57, 13, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144799354816, NULL, NULL, 1799144799354816, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (60, 14, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144799354816, NULL, NULL, 1799144799354816, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (56, 13, 1, 0, 0, 1, 'vera', 'team', 0, 0, 1, 1799144799333000, NULL, 1799144799364549, 1799144799364549, 1, 200, 'HTTP 200', 21816, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (59, 14, 1, 0, 0, 1, 'omar', 'busy', 0, 0, 0, 1799144799335000, 1799144949364549, 1799144799364549, NULL, 1, 429, 'HTTP 429, retry after 150 s', 19816, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (58, 13, 0, -4, 0, 1, 'channel:crm', 'crm', 8, 45, 1, 1799144799354816, NULL, 1799144799364549, 1799144799364549, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (53, 12, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144799331000, NULL, 1799144799366821, 1799144799366821, 1, 200, 'HTTP 200', 23816, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (64, 12, 1, -2, 64, 2, 'joe', 'hook', 1, 48, 0, 1799144799434688, NULL, NULL, NULL, 0, 0, NULL, 0, 0, 'Closed by Ana Lima without contacting the customer.', NULL, NULL, NULL, NULL, 4, 39, -3472222536114531982, 0);
INSERT INTO public.delivery VALUES (55, 12, 0, -4, 1, 2, 'channel:crm', 'crm', 8, 45, 1, 1799144799434688, NULL, 1799144799456566, 1799144799456566, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (65, 14, 1, -2, 0, 2, 'omar', 'busy', 0, 35, 0, 1799144799456566, 1799144949364092, 1799144799456566, NULL, 0, 0, 'not tried yet: the channel is failing', 0, 0, 'Joe Marsh wrote: Urgent', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (61, 14, 0, -4, 1, 2, 'channel:crm', 'crm', 8, 45, 1, 1799144799456566, NULL, 1799144799462663, 1799144799462663, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (51, 11, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144799354816, NULL, NULL, 1799144799354816, 0, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (62, 11, 1, -3, 62, 3, 'joe', 'hook', 1, 47, 1, 1799144799412503, NULL, 1799144799434688, 1799144799434688, 1, 200, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (63, 11, 1, -3, 63, 3, 'joe', 'hook', 1, 48, 3, 1799144799412503, NULL, NULL, 1799144799501668, 0, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, 4, 39, -3472222536114531982, 0);
INSERT INTO public.delivery VALUES (50, 11, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144799329000, NULL, 1799144799364549, 1799144799364549, 1, 200, NULL, 25816, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (52, 11, 0, -4, 3, 4, 'channel:crm', 'crm', 8, 45, 1, 1799144799501668, NULL, 1799144799522017, 1799144799522017, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (70, 16, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144799555117, NULL, NULL, 1799144799555117, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (73, 17, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 3, 1799144799555117, NULL, NULL, 1799144799555117, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (69, 16, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144799533000, NULL, 1799144799560531, 1799144799560531, 1, 200, 'HTTP 200', 22117, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (72, 17, 1, 0, 0, 1, 'ana', 'hook', 0, 0, 1, 1799144799535000, NULL, 1799144799561944, 1799144799561944, 1, 200, 'HTTP 200', 20117, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (66, 15, 1, 0, 0, 1, 'vera', 'team', 0, 0, 1, 1799144799530000, NULL, 1799144800394744, 1799144800394744, 1, 200, 'HTTP 200', 25117, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (67, 15, 1, -268435493, 0, 1, 'customer', 'sms:customers', 10, 37, 1, 1799144799555117, NULL, 1799144800424335, 1799144800424335, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (68, 15, 0, -4, 3, 4, 'channel:crm', 'crm', 8, 45, 1, 1799144800448509, NULL, 1799144800452207, 1799144800452207, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (71, 16, 0, -4, 2, 3, 'channel:crm', 'crm', 8, 45, 1, 1799144800494174, NULL, 1799144800497099, 1799144800497099, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (75, 15, 1, -268435499, 2, 2, 'customer', 'sms:customers', 10, 43, 1, 1799144800428516, NULL, 1799144800435240, 1799144800435240, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (78, 16, 1, -2, 78, 2, 'joe', 'hook', 1, 48, 0, 1799144800469594, NULL, NULL, NULL, 0, 0, NULL, 0, 0, 'Closed by Ana Lima without contacting the customer.', NULL, NULL, NULL, NULL, 4, 39, -3468734885231226510, 0);
INSERT INTO public.delivery VALUES (77, 16, 1, -2, 77, 2, 'joe', 'hook', 1, 47, 1, 1799144800469594, NULL, 1799144800476655, 1799144800476655, 1, 200, 'HTTP 200', 0, 0, 'Closed by Ana Lima without contacting the customer.', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (79, 16, 1, -3, 79, 3, 'joe', 'hook', 1, 48, 0, 1799144800494174, NULL, NULL, NULL, 0, 0, NULL, 0, 0, 'Corrected by Ana Lima. Revenue lost: €400.', NULL, NULL, NULL, NULL, 4, 39, -3468734885231226510, 0);
INSERT INTO public.delivery VALUES (82, 17, 2, -4, 0, 4, 'joe', 'hook', 1, 34, 1, 1799144800552212, NULL, 1799144800557390, 1799144800557390, 1, 200, 'HTTP 200', 0, 0, 'The customer told Ana Lima that the problem is not resolved.', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (76, 15, 1, -4, 1, 4, 'vera', 'team', 0, 35, 1, 1799144800448509, NULL, 1799144801425203, 1799144801425203, 1, 200, 'HTTP 200', 0, 0, 'The customer wrote: “The valve still drips”', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (80, 17, 1, -268435496, 3, 3, 'customer', 'sms:customers', 10, 40, 3, 1799144800533239, NULL, NULL, 1799144800533239, 0, 0, 'not sent: there is no valid phone number', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 1);
INSERT INTO public.delivery VALUES (81, 17, 2, -4, 0, 4, 'ana', 'hook', 0, 7, 1, 1799144800552212, NULL, 1799144800557390, 1799144800557390, 1, 200, 'HTTP 200', 0, 0, 'Der Kunde hat Ana Lima gesagt, dass es nicht gelöst ist.', NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (74, 17, 0, -4, 3, 4, 'channel:crm', 'crm', 8, 45, 1, 1799144800552212, NULL, 1799144800557390, 1799144800557390, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.delivery VALUES (83, 18, 1, -1, 0, 1, 'joe', 'hook', 9, 11, 0, 1799144801461649, NULL, NULL, NULL, 0, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, NULL, 4, 39, -2305843009183749966, 0);
INSERT INTO public.delivery VALUES (84, 18, 0, -4, 0, 1, 'channel:crm', 'crm', 8, 45, 1, 1799144801461649, NULL, 1799144801493906, 1799144801493906, 1, 200, 'HTTP 200', 0, 0, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0);
INSERT INTO public.figure VALUES (1, 9, 3, 6, 10, 0, 1, 10, 0, 1799144801048024);
INSERT INTO public.forgetting VALUES (1, 0, 0, NULL, 1799144799496672);
INSERT INTO public.forgotten VALUES ('erased-f50cbb41dd14d2ae9d84ce3c73e6478b', 1799144799496672);
INSERT INTO public.forgotten VALUES ('erased-50223c0ca9f7e02bc7a5a7cf8e102961', 1799144799496672);
INSERT INTO public.funnel VALUES (499762, 'unreadable', 1);
INSERT INTO public.funnel VALUES (499762, 'unclassified', 1);
INSERT INTO public.funnel VALUES (499762, 'opened', 16);
INSERT INTO public.funnel VALUES (499762, 'flagged', 17);
INSERT INTO public.funnel VALUES (499762, 'too_old', 1);
INSERT INTO public.funnel VALUES (499762, 'delivered', 29);
INSERT INTO public.gate VALUES ('joe', 'hook', 7, NULL, 39);
INSERT INTO public.gate VALUES ('ana', 'hook', 7, NULL, 49);
INSERT INTO public.kafka_offset VALUES ('responses', 0, 19, 0, 18, 1799144801453000, -315211230557297914, 0, 0, 0, 0);
INSERT INTO public.meta VALUES ('reply_key', '5dcfa94811bd7db771628f1cf25b55ae4efd1640161513be');
INSERT INTO public.meta VALUES ('installation', '072ac14cd39608ff');
INSERT INTO public.meta VALUES ('source_topic survey', 'responses');
INSERT INTO public.meta VALUES ('configured_at responses', '1799144796263376');
INSERT INTO public.meta VALUES ('downtime_from', '0');
INSERT INTO public.meta VALUES ('clock of the database', '1799144796410123 1799144796410123 1');
INSERT INTO public.meta VALUES ('sync channels', '
crm
');
INSERT INTO public.meta VALUES ('sync after crm', '-1');
INSERT INTO public.meta VALUES ('sync all crm', '0');
INSERT INTO public.meta VALUES ('missed deadlines checked until', '1799144796410123');
INSERT INTO public.meta VALUES ('kafka_cluster', 'c7n5pdsZTJKi2An9EWZjjg');
INSERT INTO public.meta VALUES ('source_health survey', '{"dead":0,"seen":10,"reason":"not JSON","conflict":null,"conflict_at":0,"id_mapping":-7904144944965861693,"mapping":5091595427784884316,"seen_fields":70878,"optional_fields":0}');
INSERT INTO public.meta VALUES ('configuration files', 'dGVtcGxhdGVzL2RlL3JlbWluZGVyLm11c3RhY2hl Qml0dGUgYW5ydWZlbjoge3tjdXN0b21lcn19CktvbW1lbnRhcjoge3tjb21tZW50fX0K
dGVtcGxhdGVzL2RlLw== cmVtaW5kZXIubXVzdGFjaGUv
dGVtcGxhdGVzLw== ZGUv
dGVycml0b3JpZXMuY3N2 dGVycml0b3J5LG93bmVyLGZyb20sdW50aWwKVUtJLGFuYSwsCjEwMDAwLTE5OTk5LHZlcmEsLAoiRWFzdCwgV2VzdCIsb21hciwsCg==
cGVvcGxlLmNzdg== aWQsbmFtZSxlbWFpbCxjaGFubmVscyxwaG9uZSx0aW1lX3pvbmUsaG91cnMsbGFuZ3VhZ2UsbWFuYWdlcixkaXJlY3RvcixkZWxlZ2F0ZSx1bml0LGZyb20sdW50aWwKYW5hLEFuYSBMaW1hLGFuYUBleGFtcGxlLmNvbSxob29rLCxFdXJvcGUvQmVybGluLCxkZSxqb2Usam9lLGJlbiwsLApiZW4sQmVuIE9rb3llLGJlbkBleGFtcGxlLmNvbSxjaGF0LCs0NCAyMCA1NTUwIDAxOTksRXVyb3BlL0xvbmRvbiwsZGUsam9lLGpvZSxhbmEsLCwKam9lLEpvZSBNYXJzaCxqb2VAZXhhbXBsZS5jb20saG9vaywsRXVyb3BlL0xvbmRvbiwsZW4saW5lcyxpbmVzLCwsLAppbmVzLEluZXMgUm90aCxpbmVzQGV4YW1wbGUuY29tLGhvb2ssLEV1cm9wZS9Mb25kb24sLGVuLCwsam9lLCwsCmNsZXJrLE5vcmEgVmlrLG5vcmFAZXhhbXBsZS5jb20saG9vaywsRXVyb3BlL0xvbmRvbiwsZW4sam9lLGluZXMsLCwsCnZlcmEsVmVyYSBIb2xtLHZlcmFAZXhhbXBsZS5jb20sdGVhbSwsRXVyb3BlL0xvbmRvbiwsZW4sam9lLGluZXMsLCwsCm9tYXIsT21hciBBeml6LG9tYXJAZXhhbXBsZS5jb20sYnVzeSwsRXVyb3BlL0xvbmRvbiwsZW4sam9lLGluZXMsLCwsCg==
 Y29tcGF0aWJpbGl0eSA9ICIwLjgiOwpjb3Zlcl9kYXlzX29mZiA9IHRydWU7CmthZmthID0geyBicm9rZXJzID0gIjEyNy4wLjAuMToyMDk5NCI7IH07CnN0b3JlID0geyBwb3N0Z3Jlc3FsID0gImhvc3Q9MTI3LjAuMC4xIHBvcnQ9MTM3MjEgZGJuYW1lPWNsb3NlZGxvb3AgdXNlcj1jbG9zZWRsb29wIjsgZm9sZGVyID0gIi90bXAvdG1wcXUxMzZleTMiOyBpbnN0YW5jZSA9ICJvbmUiOyBsZWFzZSA9ICIyIHNlY29uZHMiOyB9OwptZXRyaWNzID0geyBsaXN0ZW4gPSAiMTI3LjAuMC4xOjI0MjMxIjsgfTsKY29udHJvbCA9IHsgc29ja2V0ID0gIi90bXAvdG1wcXUxMzZleTMvY29udHJvbC5zb2NrIjsgfTsKY2hhbm5lbHMgPSAoIHsgbmFtZSA9ICJob29rIjsgdHlwZSA9ICJ3ZWJob29rIjsgdXJsID0gImh0dHA6Ly8xMjcuMC4wLjE6NjQ0NTkvaG9vayI7IHNlY3JldCA9IHsgZmlsZSA9ICIvdG1wL3RtcHF1MTM2ZXkzL2hvb2sua2V5IjsgfTsKICAgICAgICAgICAgICAgcHJpdmF0ZV9uZXR3b3JrID0gdHJ1ZTsgcGxhaW5faHR0cCA9IHRydWU7IH0sCiAgICAgICAgICAgICB7IG5hbWUgPSAiY2hhdCI7IHR5cGUgPSAic2xhY2siOyB1cmwgPSAiaHR0cDovLzEyNy4wLjAuMTo2NDQ1OS9jaGF0IjsgcHJpdmF0ZV9uZXR3b3JrID0gdHJ1ZTsgcGxhaW5faHR0cCA9IHRydWU7IH0sCiAgICAgICAgICAgICB7IG5hbWUgPSAidGVhbSI7IHR5cGUgPSAic2xhY2siOyB1cmwgPSAiaHR0cDovLzEyNy4wLjAuMTo2NDQ1OS90ZWFtIjsgdGVhbSA9IHRydWU7IHByaXZhdGVfbmV0d29yayA9IHRydWU7IHBsYWluX2h0dHAgPSB0cnVlOyB9LAogICAgICAgICAgICAgeyBuYW1lID0gImJ1c3kiOyB0eXBlID0gIndlYmhvb2siOyB1cmwgPSAiaHR0cDovLzEyNy4wLjAuMTo2NDQ1OS9idXN5Ijsgc2VjcmV0ID0geyBmaWxlID0gIi90bXAvdG1wcXUxMzZleTMvaG9vay5rZXkiOyB9OwogICAgICAgICAgICAgICBwcml2YXRlX25ldHdvcmsgPSB0cnVlOyBwbGFpbl9odHRwID0gdHJ1ZTsgfSwKICAgICAgICAgICAgIHsgbmFtZSA9ICJzbXMiOyB0eXBlID0gIndlYmhvb2siOyB1cmwgPSAiaHR0cDovLzEyNy4wLjAuMTo2NDQ1OS9zbXMiOyBzZWNyZXQgPSB7IGZpbGUgPSAiL3RtcC90bXBxdTEzNmV5My9ob29rLmtleSI7IH07CiAgICAgICAgICAgICAgIHByaXZhdGVfbmV0d29yayA9IHRydWU7IHBsYWluX2h0dHAgPSB0cnVlOyB9LAogICAgICAgICAgICAgeyBuYW1lID0gImNybSI7IHR5cGUgPSAid2ViaG9vayI7IHVybCA9ICJodHRwOi8vMTI3LjAuMC4xOjY0NDU5L2NybSI7IHNlY3JldCA9IHsgZmlsZSA9ICIvdG1wL3RtcHF1MTM2ZXkzL2hvb2sua2V5IjsgfTsgc3luYyA9IHRydWU7CiAgICAgICAgICAgICAgIHByaXZhdGVfbmV0d29yayA9IHRydWU7IHBsYWluX2h0dHAgPSB0cnVlOyB9ICk7CmNvbXBhbnkgPSB7IG5hbWUgPSAiQm9pbGVycyBMdGQiOyB9OwpjdXN0b21lcl9tZXNzYWdlcyA9IHsgY2hhbm5lbCA9ICJzbXMiOyBjYWxsaW5nX2NvZGUgPSAiKzQ0IjsgYXNrX2FmdGVyID0gIjAgbWludXRlcyI7IH07CnNvdXJjZXMgPSAoIHsgbmFtZSA9ICJzdXJ2ZXkiOyB0b3BpYyA9ICJyZXNwb25zZXMiOyBzdGFydCA9ICJlYXJsaWVzdCI7CiAgICAgICAgICAgICAgZmllbGRzID0geyBpZCA9ICJyZXNwb25zZV9pZCI7IHN1Ym1pdHRlZCA9ICJzdWJtaXR0ZWRfYXQiOyBjdXN0b21lciA9ICJjdXN0b21lci5pZCI7IG5hbWUgPSAiY3VzdG9tZXIubmFtZSI7CiAgICAgICAgICAgICAgICAgICAgICAgICB0ZXJyaXRvcnkgPSAiYWNjb3VudC50ZXJyaXRvcnkiOyBjb21tZW50ID0gImFuc3dlcnMucmVhc29uIjsgcGhvbmUgPSAiY3VzdG9tZXIucGhvbmUiOwogICAgICAgICAgICAgICAgICAgICAgICAgYWNjb3VudCA9ICJhY2NvdW50Lm5hbWUiOyB2YWx1ZSA9IHsgYXQgPSAiYWNjb3VudC52YWx1ZSI7IHR5cGUgPSAibnVtYmVyIjsgdW5pdCA9ICJFVVIiOyBkZWNpbWFsX21hcmsgPSAiLiI7IH07CiAgICAgICAgICAgICAgICAgICAgICAgICBucHMgPSB7IGF0ID0gImFuc3dlcnMubnBzIjsgdHlwZSA9ICJudW1iZXIiOyBzY2FsZSA9IFsgMCwgMTAgXTsgfTsgfTsgfSApOwpydWxlcyA9ICggeyBuYW1lID0gImRldHJhY3RvciI7IHdoZW4gPSAibnBzIDw9IDYiOyBwb2xpY3kgPSAib25lLWRheSI7IH0sCiAgICAgICAgICB7IG5hbWUgPSAibm8tc2NvcmUiOyB3aGVuID0gIm5vdCBleGlzdHMgbnBzIGFuZCBleGlzdHMgY29tbWVudCI7IHRoZW4gPSAicmV2aWV3IjsgfSApOwpyb3V0ZXMgPSAoIHsgd2hlbiA9ICJleGlzdHMgdGVycml0b3J5Ijsgb3duZXIgPSAidGVycml0b3J5IjsgfSwgeyBvd25lciA9ICJqb2UiOyB9ICk7CnBvbGljaWVzID0gKCB7IG5hbWUgPSAib25lLWRheSI7IHdpbmRvdyA9ICIyNCBob3VycyI7IGxlYXN0X25vdGljZSA9ICIwIG1pbnV0ZXMiOyByZXNvbHV0aW9uID0geyB3aXRoaW4gPSAiNSBkYXlzIjsgfTsKICAgICAgICAgICAgICAgbGFkZGVyID0gKCB7IGFmdGVyID0gIjAgbWludXRlcyI7IHRlbGwgPSBbICJvd25lciIgXTsgbWVzc2FnZSA9ICJhbGVydCI7IGF0ID0gImFueSB0aW1lIjsgfSwKICAgICAgICAgICAgICAgICAgICAgICAgICB7IGFmdGVyID0gIjIgbWludXRlcyI7IHRlbGwgPSBbICJvd25lciIgXTsgbWVzc2FnZSA9ICJyZW1pbmRlciI7IGF0ID0gImFueSB0aW1lIjsgfSwKICAgICAgICAgICAgICAgICAgICAgICAgICB7IGFmdGVyID0gIndpbmRvdyI7IHRlbGwgPSBbICJtYW5hZ2VyIiBdOyBtZXNzYWdlID0gIndpbmRvdy1taXNzZWQiOyBhdCA9ICJhbnkgdGltZSI7CiAgICAgICAgICAgICAgICAgICAgICAgICAgICByZXBlYXQgPSAiMSBkYXkiOyB9ICk7IH0gKTsKd2ViID0geyBsaXN0ZW4gPSAiMTI3LjAuMC4xOjI5MDA5IjsgdXJsID0gImh0dHBzOi8vbG9vcC5leGFtcGxlLmNvbSI7IGtleSA9IHsgZmlsZSA9ICIvdG1wL3RtcHF1MTM2ZXkzL2xpbmsua2V5IjsgfTsgfTsK
');
INSERT INTO public.meta VALUES ('configuration', 'b5856c4ba713 3');
INSERT INTO public.meta VALUES ('known people', '[{"key":"ana","id":"ana","name":"Ana Lima","email":"ana@example.com","manager":"joe","director":"joe","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Ana Lima","email":"ana@example.com","channels":"hook","phone":"","time_zone":"Europe/Berlin","hours":"","language":"de","manager":"joe","director":"joe","delegate":"ben","unit":"","from":"","until":""}},{"key":"ben","id":"ben","name":"Ben Okoye","email":"ben@example.com","manager":"joe","director":"joe","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Ben Okoye","email":"ben@example.com","channels":"chat","phone":"+44 20 5550 0199","time_zone":"Europe/London","hours":"","language":"de","manager":"joe","director":"joe","delegate":"ana","unit":"","from":"","until":""}},{"key":"clerk","id":"clerk","name":"Nora Vik","email":"nora@example.com","manager":"joe","director":"ines","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":["clerk:former"],"row":{"name":"Nora Vik","email":"nora@example.com","channels":"hook","phone":"","time_zone":"Europe/London","hours":"","language":"en","manager":"joe","director":"ines","delegate":"","unit":"","from":"","until":""}},{"key":"ines","id":"ines","name":"Ines Roth","email":"ines@example.com","manager":null,"director":null,"first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Ines Roth","email":"ines@example.com","channels":"hook","phone":"","time_zone":"Europe/London","hours":"","language":"en","manager":"","director":"","delegate":"joe","unit":"","from":"","until":""}},{"key":"joe","id":"joe","name":"Joe Marsh","email":"joe@example.com","manager":"ines","director":"ines","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Joe Marsh","email":"joe@example.com","channels":"hook","phone":"","time_zone":"Europe/London","hours":"","language":"en","manager":"ines","director":"ines","delegate":"","unit":"","from":"","until":""}},{"key":"omar","id":"omar","name":"Omar Aziz","email":"omar@example.com","manager":"joe","director":"ines","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Omar Aziz","email":"omar@example.com","channels":"busy","phone":"","time_zone":"Europe/London","hours":"","language":"en","manager":"joe","director":"ines","delegate":"","unit":"","from":"","until":""}},{"key":"vera","id":"vera","name":"Vera Holm","email":"vera@example.com","manager":"joe","director":"ines","first_day":0,"last_day":84006,"dropped_day":0,"former_ids":[],"row":{"name":"Vera Holm","email":"vera@example.com","channels":"team","phone":"","time_zone":"Europe/London","hours":"","language":"en","manager":"joe","director":"ines","delegate":"","unit":"","from":"","until":""}},{"key":"clerk:2","id":"clerk:2:former","name":"Mia Wolf","email":"mia@example.com","manager":"joe","director":"ines","first_day":0,"last_day":84006,"dropped_day":20823,"former_ids":[]}]');
INSERT INTO public.meta VALUES ('calendars', '8627498199627768581 7014683829651283273 2014337193257174405 1998740242407630071 4899239400404246153 8109169360201490435 5968389681495633473 ');
INSERT INTO public.meta VALUES ('hints_summarised_at', '1799144798257960');
INSERT INTO public.meta VALUES ('files of one', 'b5856c4ba713 3');
INSERT INTO public.meta VALUES ('customer_health', '{"faults":[{"since":0,"detail":null,"came_back":false,"domain":0,"accepted":0,"witness":0,"over_at":0},{"since":0,"detail":null,"came_back":false,"domain":0,"accepted":0,"witness":0,"over_at":0}],"cases":[9,7,8,10,15]}');
INSERT INTO public.name VALUES (1, 'survey');
INSERT INTO public.name VALUES (2, 'responses');
INSERT INTO public.name VALUES (3, 'staff-entry');
INSERT INTO public.name VALUES (4, '(manual)');
INSERT INTO public.news VALUES (115, 222787531251468, '{"items":[],"at":1799144800641105,"stale":1,"behind":false,"stopping":false,"hosts":["http://127.0.0.1:64459"],"out":[[76,1]],"unreachable":[],"ways":[]}');
INSERT INTO public.news VALUES (116, 222787531251468, '{"items":[],"at":1799144801043985,"stale":1,"behind":false,"stopping":false,"hosts":["http://127.0.0.1:64459"],"out":[[76,1]],"unreachable":[],"ways":[]}');
INSERT INTO public.news VALUES (117, 222787531251468, '{"items":[],"at":1799144801052792,"stale":0,"behind":false,"stopping":false,"hosts":["http://127.0.0.1:64459"],"out":[[76,1]],"unreachable":[],"ways":[]}');
INSERT INTO public.news VALUES (118, 222787531251468, '{"items":[],"at":1799144801425203,"stale":0,"behind":false,"stopping":false,"hosts":[],"out":[],"unreachable":[],"ways":[{"host":"http://127.0.0.1:64459","is":[9223372036854775807,0,0,0,0,0,1099,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0]},{"channel":"team","is":[9223372036854775807,0,0,0,0,0,1027,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0]}]}');
INSERT INTO public.news VALUES (119, 222787531251468, '{"items":[],"at":1799144801446818,"stale":1,"behind":false,"stopping":false,"hosts":[],"out":[],"unreachable":[],"ways":[]}');
INSERT INTO public.news VALUES (120, 222787531251468, '{"items":[],"at":1799144801461649,"stale":0,"behind":false,"stopping":false,"hosts":["http://127.0.0.1:64459"],"out":[[84,1]],"unreachable":[],"ways":[]}');
INSERT INTO public.news VALUES (121, 222787531251468, '{"items":[],"at":1799144801493906,"stale":0,"behind":false,"stopping":false,"hosts":[],"out":[],"unreachable":[],"ways":[{"host":"http://127.0.0.1:64459","is":[9223372036854775807,0,0,0,0,0,1100,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0]},{"channel":"crm","is":[9223372036854775807,0,0,0,0,0,1070,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0]}]}');
INSERT INTO public.news VALUES (122, 222787531251468, '{"items":[],"at":1799144801724977,"stale":0,"behind":false,"stopping":true,"hosts":[],"out":[],"unreachable":[],"ways":[]}');
INSERT INTO public.news VALUES (123, 222787531251468, '{"items":[],"at":1799144801752967,"stale":3,"behind":false,"stopping":true,"hosts":[],"out":[],"unreachable":[],"ways":[{"channel":"hook","is":[0,1,0,0,0,0,1049,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0]},{"channel":"busy","detail":"HTTP 429, retry after 150 s","is":[0,1,0,0,0,1,1024,0,1,0,0,1799144949364092,1,1,1,1799144799364092,1,0,0,0,0,1799144949364092,1,0]}]}');
INSERT INTO public.policy VALUES (1, 'one-day', 1, 1799144796397308, 'policy = {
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
INSERT INTO public.problem_log VALUES ('table_row_faulty', 'person clerk', '', 'entry', 'people.csv:6: this ID used to belong to somebody else (settings and tables that use it now refer to this person)', 0, 1799144798257960, 1799144798257960, NULL);
INSERT INTO public.quotation VALUES (15, 'team', 4);
INSERT INTO public.response VALUES (1, 1, 1, 'r-1', 2, 0, 1, 1799144796535000, 1799144796518000, 1799144796541896, 0, '{"id":"r-1","submitted":"2027-01-05T10:26:36.518Z","customer":"c-1","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (2, 2, 1, 'r-2', 2, 0, 2, 1799144796535000, 1799144796520000, 1799144796541896, 0, '{"id":"r-2","submitted":"2027-01-05T10:26:36.520Z","customer":"c-2","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (3, 3, 1, 'r-3', 2, 0, 3, 1799144796535000, 1799144796522000, 1799144796541896, 0, '{"id":"r-3","submitted":"2027-01-05T10:26:36.522Z","customer":"c-3","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (4, 4, 1, 'r-4', 2, 0, 4, 1799144796535000, 1799144796523000, 1799144796541896, 0, '{"id":"r-4","submitted":"2027-01-05T10:26:36.523Z","customer":"c-4","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (5, 5, 1, 'r-5', 2, 0, 5, 1799144796535000, 1799144796524000, 1799144796541896, 0, '{"id":"r-5","submitted":"2027-01-05T10:26:36.524Z","customer":"c-5","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (6, 6, 1, 'r-6', 2, 0, 6, 1799144796535000, 1799144796526000, 1799144796541896, 0, '{"id":"r-6","submitted":"2027-01-05T10:26:36.526Z","customer":"c-6","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (7, 7, 1, 'r-7', 2, 0, 7, 1799144796674000, 1799144796659000, 1799144796687768, 0, '{"id":"r-7","submitted":"2027-01-05T10:26:36.659Z","customer":"c-7","name":"Tom Berg","phone":"+44 20 5550 0107","account":"Hotel Sol","territory":"UKI","comment":"Nobody called back.","nps":2,"value":12000}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (8, 8, 1, 'r-8', 2, 0, 8, 1799144796674000, 1799144796661000, 1799144796687768, 0, '{"id":"r-8","submitted":"2027-01-05T10:26:36.661Z","customer":"c-8","name":"Tom Berg","phone":"+44 20 5550 0108","account":"Berg Tours","territory":"UKI","comment":"Nobody called back.","nps":2,"value":3000}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (9, 9, 1, 'r-9', 2, 0, 9, 1799144796674000, 1799144796663000, 1799144796687768, 0, '{"id":"r-9","submitted":"2027-01-05T10:26:36.663Z","customer":"c-9","name":"Tom Berg","phone":"+44 20 5550 0109","account":"Hotel Sol","territory":"UKI","comment":"Nobody called back.","nps":2,"value":12000}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (11, 8, 3, 'call-2', 4, 0, 2, 1799144798175857, 1799144798175857, 1799144798175857, 0, '{"customer":"c-8","name":"Tom","phone":"+442055500118","comment":"Again","entered-by":"clerk:2:former"}', '{"rule":"staff-entry","rules":[{"rule":"detractor","result":"unknown","clause":"nps <= 6: nps is missing from the record","decided":false},{"rule":"no-score","result":"yes","clause":"exists nps (nps is missing from the record); exists comment (it has a value)","decided":false}],"routes":[{"route":1,"result":"no","clause":"exists territory (territory is missing from the record)","names":"territory","decided":false},{"route":2,"result":"yes","clause":"always","names":"joe","decided":true,"why":"named by the route","owner":"joe"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (10, 10, 3, 'call-1', 4, 0, 1, 1799144798095126, 1799144798095126, 1799144798095126, 0, '{"customer":"+442055500110","name":"Marta","phone":"+442055500110","territory":"UKI","comment":"Overcharged","entered-by":"clerk:2:former"}', '{"rule":"staff-entry","rules":[{"rule":"detractor","result":"unknown","clause":"nps <= 6: nps is missing from the record","decided":false},{"rule":"no-score","result":"yes","clause":"exists nps (nps is missing from the record); exists comment (it has a value)","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (13, 12, 1, 'r-12', 2, 0, 12, 1799144799347000, 1799144799331000, 1799144799354816, 0, '{"id":"r-12","submitted":"2027-01-05T10:26:39.331Z","customer":"c-12","name":"Zoë Müller","account":"Nord AG","territory":"UKI","comment":"Nobody called back.","nps":2,"value":8000}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (14, 13, 1, 'r-13', 2, 0, 13, 1799144799347000, 1799144799333000, 1799144799354816, 0, '{"id":"r-13","submitted":"2027-01-05T10:26:39.333Z","customer":"c-13","name":"Zoë Müller","territory":"10115","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory 10000-19999 belongs to vera","owner":"vera"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (15, 14, 1, 'r-14', 2, 0, 14, 1799144799347000, 1799144799335000, 1799144799354816, 0, '{"id":"r-14","submitted":"2027-01-05T10:26:39.335Z","customer":"c-14","name":"Zoë Müller","territory":"West","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory East, West belongs to omar","owner":"omar"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (12, 11, 1, 'erased-e695e400e9f1d2cfb9c9a18a962bc741', 2, 0, 11, 1799144799347000, 1799144799329000, 1799144799354816, 0, '{"submitted":"2027-01-05T10:26:39.329Z","territory":"UKI","nps":2,"value":8000}', '{"erased":"person"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (16, 15, 1, 'r-15', 2, 0, 15, 1799144799547000, 1799144799530000, 1799144799555117, 0, '{"id":"r-15","submitted":"2027-01-05T10:26:39.530Z","customer":"c-15","name":"Ida Falk","phone":"+442055500115","territory":"10115","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory 10000-19999 belongs to vera","owner":"vera"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (17, 16, 1, 'r-16', 2, 0, 16, 1799144799547000, 1799144799533000, 1799144799555117, 0, '{"id":"r-16","submitted":"2027-01-05T10:26:39.533Z","customer":"c-16","name":"Zoë Müller","account":"Vik AS","territory":"UKI","comment":"Nobody called back.","nps":2,"value":950}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (18, 17, 1, 'r-17', 2, 0, 17, 1799144799547000, 1799144799535000, 1799144799555117, 0, '{"id":"r-17","submitted":"2027-01-05T10:26:39.535Z","customer":"c-17","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.response VALUES (19, 18, 1, 'r-18', 2, 0, 18, 1799144801453000, 1796552801439000, 1799144801461649, 0, '{"id":"r-18","submitted":"2026-12-06T10:26:41.439Z","customer":"c-18","name":"Zoë Müller","territory":"UKI","comment":"Nobody called back.","nps":2}', '{"rule":"detractor","rules":[{"rule":"detractor","result":"yes","clause":"nps <= 6 (nps is 2)","decided":true},{"rule":"no-score","result":"no","clause":"only for unclassified responses","decided":false}],"routes":[{"route":1,"result":"yes","clause":"exists territory (it has a value)","names":"territory","decided":true,"why":"territory UKI belongs to ana","owner":"ana"}],"policy":"one-day","version":1,"submitted":"given"}', NULL, 0, NULL, NULL, 0, 0, 0);
INSERT INTO public.review VALUES (48, 1, 'r-20', 'c-20', 2, 0, 10, 0, 0, 1799144799347000, 1799144799326000, 0, '{"id":"r-20","submitted":"2027-01-05T10:26:39.326Z","customer":"c-20","name":"Zoë Müller","territory":"UKI","comment":"The boiler still leaks."}');
INSERT INTO public.rule_history VALUES (1, 1799144796410123, '{"rules":[{"when":"nps <= 6","calls":true,"overrides":false,"models":0,"flags":3},{"when":"not exists nps and exists comment","calls":false,"overrides":false,"models":0,"flags":3}],"sources":{"survey":{"topic":"responses","mapping":5091595427784884316,"selection":-3750763034362895579,"counts_anonymous":true,"replaces_empty_customer":true}}}');
INSERT INTO public.score VALUES (20823, 'survey', '', 'omar', 'West', '', 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0.2, 0.04000000000000001, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO public.score VALUES (20823, 'survey', '', 'ana', 'UKI', '', 13, 0, 0, 13, 0, 0, 0, 0, 0, 0, 0, 0, 2.6, 0.5200000000000001, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO public.score VALUES (20823, 'survey', '', 'vera', '10115', '', 2, 0, 0, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0.4, 0.08000000000000002, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO public.score VALUES (20793, 'survey', '', 'ana', 'UKI', '', 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0.2, 0.04000000000000001, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO public.tally VALUES (0, 'survey', 20823, 18, 17, 0, 0);
INSERT INTO public.turn VALUES (1, 135, 0, 37, -5821562392383055321);
INSERT INTO public.turn_writer VALUES (-5112653895589686600, 134, '2027-01-05 10:26:41.75263+00');
ALTER TABLE ONLY public.absence
    ADD CONSTRAINT absence_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.address_lost
    ADD CONSTRAINT address_lost_pkey PRIMARY KEY (channel, recipient);
ALTER TABLE ONLY public.ageing
    ADD CONSTRAINT ageing_pkey PRIMARY KEY (number, kind);
ALTER TABLE ONLY public.anonymous
    ADD CONSTRAINT anonymous_pkey PRIMARY KEY (source, territory);
ALTER TABLE ONLY public.audit_finding
    ADD CONSTRAINT audit_finding_pkey PRIMARY KEY (source, partition, record_offset, item, record_at);
ALTER TABLE ONLY public.audit_offset
    ADD CONSTRAINT audit_offset_pkey PRIMARY KEY (topic, partition, log);
ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (source);
ALTER TABLE ONLY public.audit_share
    ADD CONSTRAINT audit_share_pkey PRIMARY KEY (source, sign);
ALTER TABLE ONLY public.case_event
    ADD CONSTRAINT case_event_pkey PRIMARY KEY (case_number, sequence);
ALTER TABLE ONLY public.cases
    ADD CONSTRAINT cases_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.channel_state
    ADD CONSTRAINT channel_state_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.counted_ids
    ADD CONSTRAINT counted_ids_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.customer_log
    ADD CONSTRAINT customer_log_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.dead_letter
    ADD CONSTRAINT dead_letter_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.delivery
    ADD CONSTRAINT delivery_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.digest
    ADD CONSTRAINT digest_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.discarded
    ADD CONSTRAINT discarded_pkey PRIMARY KEY (mark);
ALTER TABLE ONLY public.discontinuity
    ADD CONSTRAINT discontinuity_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.drill
    ADD CONSTRAINT drill_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.figure
    ADD CONSTRAINT figure_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.followed
    ADD CONSTRAINT followed_pkey PRIMARY KEY (unit, day, case_number);
ALTER TABLE ONLY public.forgetting
    ADD CONSTRAINT forgetting_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.forgotten
    ADD CONSTRAINT forgotten_pkey PRIMARY KEY (mark);
ALTER TABLE ONLY public.funnel
    ADD CONSTRAINT funnel_pkey PRIMARY KEY (hour, stage);
ALTER TABLE ONLY public.gate
    ADD CONSTRAINT gate_pkey PRIMARY KEY (recipient, channel, kind);
ALTER TABLE ONLY public.improvement
    ADD CONSTRAINT improvement_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.instance
    ADD CONSTRAINT instance_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.kafka_attempt
    ADD CONSTRAINT kafka_attempt_pkey PRIMARY KEY (topic, partition, record_offset);
ALTER TABLE ONLY public.kafka_event
    ADD CONSTRAINT kafka_event_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.kafka_gap
    ADD CONSTRAINT kafka_gap_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.kafka_offset
    ADD CONSTRAINT kafka_offset_pkey PRIMARY KEY (topic, partition);
ALTER TABLE ONLY public.lease
    ADD CONSTRAINT lease_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.meta
    ADD CONSTRAINT meta_pkey PRIMARY KEY (key);
ALTER TABLE ONLY public.name
    ADD CONSTRAINT name_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.name
    ADD CONSTRAINT name_text_key UNIQUE (text);
ALTER TABLE ONLY public.news
    ADD CONSTRAINT news_pkey PRIMARY KEY (sequence);
ALTER TABLE ONLY public.offset_mark
    ADD CONSTRAINT offset_mark_pkey PRIMARY KEY (topic, partition, at);
ALTER TABLE ONLY public.passed
    ADD CONSTRAINT passed_pkey PRIMARY KEY (recipient, at, occurrence);
ALTER TABLE ONLY public.policy
    ADD CONSTRAINT policy_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.poll_item
    ADD CONSTRAINT poll_item_pkey PRIMARY KEY (item);
ALTER TABLE ONLY public.poll
    ADD CONSTRAINT poll_pkey PRIMARY KEY (topic);
ALTER TABLE ONLY public.problem_log
    ADD CONSTRAINT problem_log_pkey PRIMARY KEY (name, subject, item);
ALTER TABLE ONLY public.promoter
    ADD CONSTRAINT promoter_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.quotation
    ADD CONSTRAINT quotation_pkey PRIMARY KEY (case_number, channel, sequence);
ALTER TABLE ONLY public.response
    ADD CONSTRAINT response_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.review
    ADD CONSTRAINT review_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.rule_history
    ADD CONSTRAINT rule_history_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.score
    ADD CONSTRAINT score_pkey PRIMARY KEY (day, source, unit, owner, territory, department);
ALTER TABLE ONLY public.score_version
    ADD CONSTRAINT score_version_pkey PRIMARY KEY (mark);
ALTER TABLE ONLY public.shift
    ADD CONSTRAINT shift_pkey PRIMARY KEY (unit, case_number);
ALTER TABLE ONLY public.signal
    ADD CONSTRAINT signal_pkey PRIMARY KEY (kind, name);
ALTER TABLE ONLY public.silence
    ADD CONSTRAINT silence_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.source_day
    ADD CONSTRAINT source_day_pkey PRIMARY KEY (source, day);
ALTER TABLE ONLY public.sweep
    ADD CONSTRAINT sweep_pkey PRIMARY KEY (list, state);
ALTER TABLE ONLY public.tally
    ADD CONSTRAINT tally_pkey PRIMARY KEY (kind, name, day);
ALTER TABLE ONLY public.turn
    ADD CONSTRAINT turn_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.turn_writer
    ADD CONSTRAINT turn_writer_pkey PRIMARY KEY (writer);
CREATE INDEX ageing_oldest ON public.ageing USING btree (kind, source, since NULLS FIRST, number) WHERE (kind IS NOT NULL);
CREATE INDEX audit_finding_open ON public.audit_finding USING btree (source, record_at, reason) WHERE (state < 2);
CREATE INDEX case_account ON public.cases USING btree (account, number) WHERE (account <> 0);
CREATE INDEX case_agreed ON public.cases USING btree (agreed_until, number) WHERE (agreed_until IS NOT NULL);
CREATE INDEX case_corrected ON public.cases USING btree (number) WHERE (is_corrected = 1);
CREATE INDEX case_customer ON public.cases USING btree ("left"(
CASE
    WHEN (customer ~~ '%_@_%'::text) THEN lower((customer COLLATE "C"))
    ELSE customer
END, 512), source, number) WHERE (customer IS NOT NULL);
ALTER INDEX public.case_customer ALTER COLUMN 1 SET STATISTICS 0;
CREATE INDEX case_deadlines ON public.cases USING btree (submitted_at, number) WHERE (deadlines IS NOT NULL);
CREATE INDEX case_due ON public.cases USING btree (due_at, number) WHERE (due_at IS NOT NULL);
CREATE INDEX case_erased_loss ON public.cases USING btree (erased_loss_at, number) WHERE (erased_loss_at IS NOT NULL);
CREATE INDEX case_event_act ON public.case_event USING hash (act_key) WHERE (act_key IS NOT NULL);
CREATE INDEX case_event_loss ON public.case_event USING btree (at) WHERE (((kind = 6) OR (kind = 21)) AND (detail ~~ '%"outcome":"lost"%'::text));
CREATE INDEX case_event_outcome ON public.case_event USING btree (at, kind) WHERE ((kind = 6) OR (kind = 8) OR (kind = 20) OR (kind = 21));
CREATE INDEX case_follow_up ON public.cases USING btree (number) WHERE (has_tasks = 1);
CREATE INDEX case_group ON public.cases USING btree (revenue_group, asked_at, number) WHERE (revenue_group IS NOT NULL);
CREATE UNIQUE INDEX case_id ON public.cases USING btree (id) INCLUDE (number) WHERE (id IS NOT NULL);
CREATE INDEX case_list ON public.cases USING btree (state, mode, owner, window_ends_at, number, is_drill, severity, asked_at, agreed_until, resolve_by, department) WHERE (severity >= 0);
CREATE INDEX case_not_closed ON public.cases USING btree (state, mode, window_ends_at, number) WHERE (state < 3);
CREATE INDEX case_recheck ON public.cases USING btree (recheck_at, number) WHERE (is_held = 1);
CREATE INDEX case_silence ON public.cases USING btree (silence, number) WHERE (silence > 0);
CREATE INDEX case_territory ON public.cases USING btree ("left"(territory, 512));
CREATE INDEX case_unit ON public.cases USING btree ("left"(COALESCE(unit, rep_unit), 512));
CREATE INDEX case_woken ON public.cases USING btree (asked_at, number) WHERE (is_woken = 1);
CREATE INDEX customer_log_address ON public.customer_log USING btree (address, number) WHERE (address IS NOT NULL);
CREATE INDEX customer_log_case ON public.customer_log USING btree (case_number, number) WHERE (case_number IS NOT NULL);
CREATE INDEX customer_log_sent ON public.customer_log USING btree (at, number) WHERE (delivery > 0);
CREATE INDEX dead_letter_bytes ON public.dead_letter USING btree (state, number) WHERE (bytes > 0);
CREATE UNIQUE INDEX dead_letter_place ON public.dead_letter USING btree (topic, partition, record_offset, log);
CREATE INDEX dead_letter_poison ON public.dead_letter USING btree (recorded_at, number) WHERE ((reason = 'poison'::text) AND (state < 3));
CREATE INDEX dead_letter_state ON public.dead_letter USING btree (state, number) WHERE (state IS NOT NULL);
CREATE INDEX delivery_due ON public.delivery USING btree (state, channel, next_at, number) WHERE ((state = 0) OR (state = 2));
CREATE INDEX delivery_entry ON public.delivery USING btree (list, state, number) WHERE (list > 0);
CREATE UNIQUE INDEX delivery_key ON public.delivery USING btree (case_number, epoch, rung, occurrence, recipient, channel);
CREATE INDEX delivery_overdue ON public.delivery USING btree (recipient, due_at, number) WHERE ((message = 4) OR (message = 5) OR (message = 17) OR (message = 33) OR (message = 44));
CREATE INDEX delivery_question ON public.delivery USING btree (case_number, number) WHERE (message = 40);
CREATE INDEX delivery_rank ON public.delivery USING btree (list, rank, number) WHERE (list > 0);
CREATE UNIQUE INDEX digest_key ON public.digest USING btree (reader, kind, end_day) WHERE (is_asked_for = 0);
CREATE INDEX digest_reader ON public.digest USING btree (reader, number) WHERE (reader IS NOT NULL);
CREATE INDEX drill_case ON public.drill USING btree (case_number, number) WHERE (case_number IS NOT NULL);
CREATE INDEX followed_case ON public.followed USING btree (case_number);
CREATE INDEX improvement_reminder ON public.improvement USING btree (remind_at, number) WHERE (remind_at > 0);
CREATE UNIQUE INDEX policy_version ON public.policy USING btree (name, version);
CREATE INDEX poll_item_expiry ON public.poll_item USING btree (seen_at);
CREATE INDEX promoter_age ON public.promoter USING btree (submitted_at, number) WHERE (submitted_at IS NOT NULL);
CREATE UNIQUE INDEX promoter_customer ON public.promoter USING btree ("left"(
CASE
    WHEN (customer ~~ '%_@_%'::text) THEN lower((customer COLLATE "C"))
    ELSE customer
END, 512), hashtextextended(
CASE
    WHEN (customer ~~ '%_@_%'::text) THEN lower((customer COLLATE "C"))
    ELSE customer
END, (0)::bigint));
ALTER INDEX public.promoter_customer ALTER COLUMN 1 SET STATISTICS 0;
ALTER INDEX public.promoter_customer ALTER COLUMN 2 SET STATISTICS 0;
CREATE INDEX response_case ON public.response USING btree (case_number, number) WHERE (case_number IS NOT NULL);
CREATE UNIQUE INDEX response_id ON public.response USING btree (response_id, source);
CREATE UNIQUE INDEX response_place ON public.response USING btree (record_offset, partition, topic, log, item);
CREATE INDEX response_settles ON public.response USING btree (settles_at, number) WHERE (settles_at IS NOT NULL);
CREATE INDEX review_age ON public.review USING btree (submitted_at, number) WHERE (submitted_at IS NOT NULL);
CREATE INDEX review_customer ON public.review USING btree ("left"(
CASE
    WHEN (customer ~~ '%_@_%'::text) THEN lower((customer COLLATE "C"))
    ELSE customer
END, 512));
ALTER INDEX public.review_customer ALTER COLUMN 1 SET STATISTICS 0;
CREATE UNIQUE INDEX review_response ON public.review USING btree (response_id, source);
CREATE INDEX score_version_expiry ON public.score_version USING btree (editable_until);
CREATE INDEX silence_in_force ON public.silence USING btree (number) WHERE (state < 3);
