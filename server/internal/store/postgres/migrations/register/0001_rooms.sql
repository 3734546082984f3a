-- The steps that this schema has seen.
CREATE TABLE migration (
    name text PRIMARY KEY,
    at   timestamptz NOT NULL DEFAULT now()
);

-- The servers that live. They say so several times a second; after a crash of the
-- database they say it anew.
CREATE UNLOGGED TABLE server (
    address text COLLATE "C" PRIMARY KEY, -- host:port at which the others reach it
    run     text COLLATE "C" NOT NULL,    -- of its present start
    beats   bigint NOT NULL,
    at      timestamptz NOT NULL DEFAULT now()
);

-- The rooms, each with a schema of its own.
CREATE TABLE room (
    name  text COLLATE "C" PRIMARY KEY,
    port  integer NOT NULL UNIQUE CHECK (port BETWEEN 1 AND 65535),
    owner text COLLATE "C" NOT NULL DEFAULT '', -- address and run of the server that has it; '': none
    term  bigint NOT NULL DEFAULT 0             -- grows with each new owner
);

-- What all servers know in common.
CREATE TABLE setting (
    name  text COLLATE "C" PRIMARY KEY,
    value text NOT NULL
);
