-- The exchange of secret-vote keys between nodes. The tables are unlogged, so the keys never reach the
-- WAL or a base backup. The nodes fill them again after a database crash.
CREATE UNLOGGED TABLE keyring_server (
    id     text COLLATE "C" PRIMARY KEY, -- ID of a node's current process
    public bytea NOT NULL,               -- public key for encrypting copies to this node
    at     timestamptz NOT NULL DEFAULT now()
);

CREATE UNLOGGED TABLE keyring_copy (
    key    text COLLATE "C" NOT NULL,
    server text COLLATE "C" NOT NULL REFERENCES keyring_server ON DELETE CASCADE,
    closed bytea NOT NULL, -- the key, encrypted for that node; empty once the node has it
    PRIMARY KEY (key, server)
);
