-- A database for closedloopd, and who may do what in it. Once, as a superuser:
--
--     sudo -u postgres psql -v ON_ERROR_STOP=1 -f roles.sql
--
-- Then give each role its password (\password NAME in psql). postgresql.md says the rest.

CREATE ROLE closedloop_owner LOGIN;     -- makes and upgrades the tables
CREATE ROLE closedloop_daemon LOGIN;    -- reads and writes rows, and cannot change a table
CREATE ROLE closedloop_analyst LOGIN;   -- reads the views, and nothing else

CREATE DATABASE closedloop OWNER closedloop_owner ENCODING 'UTF8' TEMPLATE template0;
REVOKE ALL ON DATABASE closedloop FROM PUBLIC;
GRANT CONNECT ON DATABASE closedloop TO closedloop_daemon, closedloop_analyst;

-- As long as any transaction is open, PostgreSQL keeps old rows for it, and every turn has to pass them.
ALTER ROLE closedloop_analyst SET statement_timeout = '5 min';
ALTER ROLE closedloop_analyst SET idle_in_transaction_session_timeout = '1 min';
ALTER ROLE closedloop_analyst CONNECTION LIMIT 10;

-- Neither the values of a slow statement nor the row that an error is about go into the server's log.
ALTER DATABASE closedloop SET log_parameter_max_length = 0;
ALTER DATABASE closedloop SET log_error_verbosity = terse;

\connect closedloop
ALTER SCHEMA public OWNER TO closedloop_owner;
REVOKE ALL ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO closedloop_daemon, closedloop_analyst;
ALTER DEFAULT PRIVILEGES FOR ROLE closedloop_owner GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES TO closedloop_daemon;
-- Whenever closedloop_owner makes the views, the program gives them to closedloop_analyst.
