-- Argon2id hashes in PHC form.
CREATE TABLE secret (
    person text COLLATE "C" PRIMARY KEY,
    hash   text COLLATE "C" NOT NULL
);

-- Sign-in sessions. id increases in the order of creation.
CREATE TABLE session (
    id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    token       bytea NOT NULL UNIQUE, -- SHA-256
    name        text COLLATE "C" NOT NULL,
    person      text COLLATE "C" NOT NULL,
    device      text COLLATE "C" NOT NULL,
    device_name text NOT NULL,
    shared      boolean NOT NULL,
    started     bigint NOT NULL, -- Unix milliseconds
    expires     bigint NOT NULL, -- Unix milliseconds
    -- The data that the device must wipe after a remote sign-out; '' while the session is active. The row
    -- stays until the device confirms the wipe.
    wipe        text COLLATE "C" NOT NULL DEFAULT '' CHECK (wipe IN ('', 'sent', 'all'))
);

CREATE INDEX session_person ON session (person);
CREATE INDEX session_expires ON session (expires);
