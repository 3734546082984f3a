-- What devices need to find a room. It is set when a node first opens the room.
ALTER TABLE room
    ADD id          text COLLATE "C" NOT NULL DEFAULT '',
    ADD title       text NOT NULL DEFAULT '', -- display name
    ADD fingerprint text COLLATE "C" NOT NULL DEFAULT '';

-- The people of all rooms. Each has one home room, initially the room that added them. Only the home
-- room may edit the entry.
CREATE TABLE person (
    id    text COLLATE "C" PRIMARY KEY,
    room  text COLLATE "C" NOT NULL,
    body  text NOT NULL DEFAULT '', -- the home room's roster entry as JSON; '' while the ID is only claimed
    words text NOT NULL DEFAULT ''  -- search words without diacritics, each preceded by a space
);

-- Room memberships. number gives the order of joining.
CREATE TABLE member (
    number bigint GENERATED ALWAYS AS IDENTITY,
    person text COLLATE "C" NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    room   text COLLATE "C" NOT NULL,
    PRIMARY KEY (person, room)
);

CREATE INDEX member_room ON member (room);

-- Called in the transaction of a roster change. It rejects the ID of another room's person, unless
-- that person was admitted as a guest.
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

-- Removes a membership. If it was the home room, the room that the person joined next becomes the home
-- room.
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

-- A session is valid in all rooms of which the person is a member.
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
    wipe        text COLLATE "C" NOT NULL DEFAULT '' CHECK (wipe IN ('', 'sent', 'all')),
    -- The rooms that the device used. After the session ends: the rooms where it has not yet confirmed the
    -- wipe.
    rooms       text[] COLLATE "C" NOT NULL
);

CREATE INDEX session_name ON session (name);
CREATE INDEX session_person ON session (person);
CREATE INDEX session_expires ON session (expires);

-- E-mail addresses and phone numbers.
CREATE TABLE contact (
    person text COLLATE "C" PRIMARY KEY,
    mail   text NOT NULL,
    phone  text NOT NULL
);
