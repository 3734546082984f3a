-- Argon2id hashes in PHC form.
CREATE TABLE secret (
    person text COLLATE "C" PRIMARY KEY,
    hash   text COLLATE "C" NOT NULL
);

-- Ordered by id: the order in which the sessions were started.
CREATE TABLE session (
    id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    token       bytea NOT NULL UNIQUE, -- SHA-256
    name        text COLLATE "C" NOT NULL,
    person      text COLLATE "C" NOT NULL,
    device      text COLLATE "C" NOT NULL,
    device_name text NOT NULL,
    shared      boolean NOT NULL,
    started     bigint NOT NULL, -- milliseconds since 1970, UTC
    expires     bigint NOT NULL, -- likewise
    -- What the device is to drop of a session that was ended from elsewhere: ''
    -- while it goes on. Such a session stays until its device has said that it did.
    wipe        text COLLATE "C" NOT NULL DEFAULT '' CHECK (wipe IN ('', 'sent', 'all'))
);

CREATE INDEX session_person ON session (person);
CREATE INDEX session_expires ON session (expires);
