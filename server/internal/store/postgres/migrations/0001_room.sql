-- The migrations that have been applied.
CREATE TABLE migration (
    name text PRIMARY KEY,
    at   timestamptz NOT NULL DEFAULT now()
);

-- Settings, including the epoch and the room ID.
CREATE TABLE setting (
    name  text COLLATE "C" PRIMARY KEY,
    value text NOT NULL
);

-- One row: the fencing token of the server that may write (holder) and the number of its last write.
-- After a lost connection, the server reads them to learn whether that write was committed.
CREATE TABLE hold (
    one    boolean PRIMARY KEY DEFAULT true CHECK (one),
    holder text    NOT NULL,
    writes bigint  NOT NULL
);

INSERT INTO hold (holder, writes) VALUES ('', 0);

-- Every write transaction calls this first. A server that takes over the room waits for a running
-- write, and later writes of the old owner fail.
CREATE FUNCTION begin_write(number bigint, by_holder text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    UPDATE hold SET writes = number WHERE holder = by_holder;
    IF NOT FOUND THEN
        RAISE EXCEPTION 'another server has taken the room over';
    END IF;
END $$;

-- The last sequence number of each stream when the current epoch began. Data that a device cached in
-- the previous epoch is valid up to that number.
CREATE TABLE inherited (
    person text COLLATE "C" NOT NULL, -- owner of the private notes; '' for meeting streams
    stream text COLLATE "C" NOT NULL,
    seq    bigint NOT NULL,
    PRIMARY KEY (person, stream)
);
