-- How devices find a room, since a server has opened it.
ALTER TABLE room
    ADD id          text COLLATE "C" NOT NULL DEFAULT '',
    ADD title       text NOT NULL DEFAULT '', -- its name for people
    ADD fingerprint text COLLATE "C" NOT NULL DEFAULT '';

-- The people of all rooms. Everybody belongs to one room, at first to the one that
-- made him: only that changes what is known of him.
CREATE TABLE person (
    id    text COLLATE "C" PRIMARY KEY,
    room  text COLLATE "C" NOT NULL,
    body  text NOT NULL DEFAULT '', -- JSON, as his own room has him; '': it is about to
    words text NOT NULL DEFAULT ''  -- by which he is found, without accents, a blank before each
);

-- Which rooms have whom, in the order in which they took him in.
CREATE TABLE member (
    number bigint GENERATED ALWAYS AS IDENTITY,
    person text COLLATE "C" NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    room   text COLLATE "C" NOT NULL,
    PRIMARY KEY (person, room)
);

CREATE INDEX member_room ON member (room);

-- A room's people have changed: these are part of the same write. One whose id is
-- another room's person's is refused, unless that was let in here before.
CREATE FUNCTION have_person(of_room text, of_id text, as_known text, as_words text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO phonghop.person AS p (id, room, body, words) VALUES (of_id, of_room, as_known, as_words)
        ON CONFLICT (id) DO UPDATE SET body = excluded.body, words = excluded.words WHERE p.room = excluded.room;
    IF FOUND THEN
        INSERT INTO phonghop.member (person, room) VALUES (of_id, of_room) ON CONFLICT DO NOTHING;
    ELSIF NOT EXISTS (SELECT FROM phonghop.member WHERE person = of_id AND room = of_room) THEN
        RAISE EXCEPTION 'the id % is that of a person of another room', of_id;
    END IF;
END $$;

-- Whom his own room lets go belongs to the one that took him in next.
CREATE FUNCTION drop_person(of_room text, of_id text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    heir text;
BEGIN
    PERFORM FROM phonghop.person WHERE id = of_id FOR UPDATE;
    DELETE FROM phonghop.member WHERE person = of_id AND room = of_room;
    SELECT room INTO heir FROM phonghop.member WHERE person = of_id ORDER BY number LIMIT 1;
    IF heir IS NULL THEN
        DELETE FROM phonghop.person WHERE id = of_id AND room = of_room;
    ELSE
        UPDATE phonghop.person SET room = heir WHERE id = of_id AND room = of_room;
    END IF;
END $$;

-- Argon2id hashes in PHC form.
CREATE TABLE secret (
    person text COLLATE "C" PRIMARY KEY,
    hash   text COLLATE "C" NOT NULL
);

-- A sign-in is good in all rooms that have the person.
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
    wipe        text COLLATE "C" NOT NULL DEFAULT '' CHECK (wipe IN ('', 'sent', 'all')),
    -- Where the device was. After the end: where it has not said yet that it dropped
    -- what it is to.
    rooms       text[] COLLATE "C" NOT NULL
);

CREATE INDEX session_name ON session (name);
CREATE INDEX session_person ON session (person);
CREATE INDEX session_expires ON session (expires);

-- How people are reached outside the rooms.
CREATE TABLE contact (
    person text COLLATE "C" PRIMARY KEY,
    mail   text NOT NULL,
    phone  text NOT NULL
);
