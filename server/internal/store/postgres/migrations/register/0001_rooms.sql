-- The migrations that have been applied.
CREATE TABLE migration (
    name text PRIMARY KEY,
    at   timestamptz NOT NULL DEFAULT now()
);

-- The running nodes. Each sends several heartbeats a second, which restore the rows after a database
-- crash.
CREATE UNLOGGED TABLE server (
    address text COLLATE "C" PRIMARY KEY, -- host:port at which other nodes reach it
    run     text COLLATE "C" NOT NULL,    -- ID of the node's current process
    beats   bigint NOT NULL,
    at      timestamptz NOT NULL DEFAULT now()
);

-- The rooms, each with a schema of its own.
CREATE TABLE room (
    name  text COLLATE "C" PRIMARY KEY,
    port  integer NOT NULL UNIQUE CHECK (port BETWEEN 1 AND 65535),
    owner text COLLATE "C" NOT NULL DEFAULT '', -- address and run of the owning node; '' if none
    term  bigint NOT NULL DEFAULT 0             -- grows with each new owner
);

-- Settings shared by all nodes.
CREATE TABLE setting (
    name  text COLLATE "C" PRIMARY KEY,
    value text NOT NULL
);
