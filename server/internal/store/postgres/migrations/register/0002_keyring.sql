-- Keys of secret votes on their way from server to server. The database's journal has
-- nothing of them, nor have copies made of its files; after a crash of the database
-- the servers put them here anew.
CREATE UNLOGGED TABLE keyring_server (
    id     text COLLATE "C" PRIMARY KEY, -- of a server's present start
    public bytea NOT NULL,               -- closes what is for it
    at     timestamptz NOT NULL DEFAULT now()
);

CREATE UNLOGGED TABLE keyring_copy (
    key    text COLLATE "C" NOT NULL,
    server text COLLATE "C" NOT NULL REFERENCES keyring_server ON DELETE CASCADE,
    closed bytea NOT NULL, -- for that server alone; empty when it has the key
    PRIMARY KEY (key, server)
);
