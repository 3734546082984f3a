-- The steps that this database has seen.
CREATE TABLE migration (
    name text PRIMARY KEY,
    at   timestamptz NOT NULL DEFAULT now()
);

-- Small settings, the name of this history and the room's identity among them.
CREATE TABLE setting (
    name  text COLLATE "C" PRIMARY KEY,
    value text NOT NULL
);

-- Which server writes, and the number of its last write: by these it finds out,
-- after a lost connection, whether that is kept.
CREATE TABLE hold (
    one    boolean PRIMARY KEY DEFAULT true CHECK (one),
    holder text    NOT NULL,
    writes bigint  NOT NULL
);

INSERT INTO hold (holder, writes) VALUES ('', 0);

-- Every write begins with this. Whoever takes the room over waits for one under
-- way, and there is none after it.
CREATE FUNCTION begin_write(number bigint, by_holder text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    UPDATE hold SET writes = number WHERE holder = by_holder;
    IF NOT FOUND THEN
        RAISE EXCEPTION 'another server has taken the room over';
    END IF;
END $$;

-- How far each stream had come when the present epoch began: what a device holds
-- of the epoch before, up to there, is still true.
CREATE TABLE inherited (
    person text COLLATE "C" NOT NULL, -- whose notes they are; '' for streams of meetings
    stream text COLLATE "C" NOT NULL,
    seq    bigint NOT NULL,
    PRIMARY KEY (person, stream)
);
