-- Ballot boxes of secret votes in a cluster. Encrypted columns use a key that the nodes hold only
-- while the vote is open.
CREATE TABLE ballot_box (
    vote    text COLLATE "C" PRIMARY KEY,
    key     text COLLATE "C" NOT NULL, -- name of the key in the keyring; '' once the vote is closed
    private bytea NOT NULL,            -- encrypted signing key; empty once the vote is closed
    public  bytea NOT NULL,
    poll    bytea NOT NULL,            -- empty before the first claim
    size    integer NOT NULL,          -- bytes per ballot
    room    integer NOT NULL,          -- initial capacity in ballots
    ballots bytea NOT NULL             -- encrypted and rewritten as a whole; plaintext in token order once the vote is closed
);

-- Requests for a blind signature. person is a pseudonym, and blinded is encrypted.
CREATE TABLE ballot_claim (
    vote    text COLLATE "C" NOT NULL REFERENCES ballot_box ON DELETE CASCADE,
    person  bytea NOT NULL,
    blinded bytea NOT NULL,
    PRIMARY KEY (vote, person)
);

-- Encrypted data does not compress.
ALTER TABLE ballot_box ALTER private SET STORAGE EXTERNAL, ALTER ballots SET STORAGE EXTERNAL;
