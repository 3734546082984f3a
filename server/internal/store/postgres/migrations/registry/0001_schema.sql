-- The tables that all rooms of a cluster share. Times of type bigint are in Unix milliseconds.

-- Settings shared by all nodes.
CREATE TABLE setting (
    name  text COLLATE "C" PRIMARY KEY,
    value text NOT NULL
);

---- Nodes and rooms

-- The running nodes. The table is logged, so that heartbeats wait for the synchronous standby. A deposed
-- primary then cannot renew a lease, and a promoted standby knows every renewal.
CREATE TABLE node (
    address         text COLLATE "C" PRIMARY KEY, -- host:port at which other nodes reach it
    run_id          text COLLATE "C" NOT NULL, -- ID of the node's current process
    heartbeat_count bigint NOT NULL,
    shutting_down   boolean NOT NULL, -- the node acquires no more rooms
    lease           interval NOT NULL,
    at              timestamptz NOT NULL DEFAULT now()
);

-- The rooms, each with a schema of its own. A room has a dedicated port, a host name on the shared port, or both.
CREATE TABLE room (
    name        text COLLATE "C" PRIMARY KEY,
    port        integer UNIQUE CHECK (port BETWEEN 1 AND 65535),
    host        text COLLATE "C" UNIQUE,
    owner       text COLLATE "C" NOT NULL DEFAULT '', -- address and run ID of the owning node; '' if none
    term        bigint NOT NULL DEFAULT 0, -- grows with each new owner
    -- A copy of the owner's lease duration, because another process with the same address overwrites the node's row.
    lease       interval NOT NULL DEFAULT '1.5 seconds',
    -- What devices need to find the room. It is set when a node first opens the room.
    id          text COLLATE "C" NOT NULL DEFAULT '',
    title       text NOT NULL DEFAULT '', -- display name
    fingerprint text COLLATE "C" NOT NULL DEFAULT '',
    CONSTRAINT room_reachable CHECK (port IS NOT NULL OR host IS NOT NULL)
);

-- The unfinished meetings of all rooms. Each room writes its rows in the transaction of the meeting's events.
CREATE TABLE meeting_index (
    room       text COLLATE "C" NOT NULL,
    meeting    text COLLATE "C" NOT NULL,
    changed_at bigint NOT NULL,
    people     text[] COLLATE "C" NOT NULL, -- IDs of the participants
    body       bytea NOT NULL, -- copy of the room's meeting_summary.body
    PRIMARY KEY (room, meeting)
);

CREATE INDEX meeting_index_people ON meeting_index USING gin (people);

---- The exchange of secret-vote keys between nodes

-- These tables are unlogged, so the keys never reach the WAL or a base backup. The nodes fill them again after a
-- database crash.
CREATE UNLOGGED TABLE keyring_node (
    id         text COLLATE "C" PRIMARY KEY, -- ID of a node's current process
    public_key bytea NOT NULL, -- for encrypting copies to this node
    at         timestamptz NOT NULL DEFAULT now()
);

CREATE UNLOGGED TABLE keyring_copy (
    key_name   text COLLATE "C" NOT NULL,
    node       text COLLATE "C" NOT NULL REFERENCES keyring_node ON DELETE CASCADE,
    ciphertext bytea NOT NULL, -- the key, encrypted for that node; empty once the node has it
    PRIMARY KEY (key_name, node)
);

---- The shared directory

-- The people of all rooms. Each has one home room, initially the room that added them. Only the home
-- room may edit the entry.
CREATE TABLE person (
    id           text COLLATE "C" PRIMARY KEY,
    number       bigint GENERATED ALWAYS AS IDENTITY, -- unlike the ID, it is never reused
    room         text COLLATE "C" NOT NULL,
    body         text NOT NULL DEFAULT '', -- the home room's roster entry as JSON; '' while the ID is only claimed
    search_words text NOT NULL DEFAULT '' -- without diacritics, each preceded by a space
);

-- Room memberships. number gives the order of joining.
CREATE TABLE member (
    number bigint GENERATED ALWAYS AS IDENTITY,
    person text COLLATE "C" NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    room   text COLLATE "C" NOT NULL,
    PRIMARY KEY (person, room)
);

CREATE INDEX member_room ON member (room);

-- The requests of rooms to add a person of another room. The room deletes an accepted request once it has added the person.
CREATE TABLE room_request (
    person       text COLLATE "C" NOT NULL REFERENCES person (id) ON DELETE CASCADE,
    room         text COLLATE "C" NOT NULL,
    body         text NOT NULL, -- the person's ID, and their order and roles in that room, as a roster entry in JSON
    requested_by text COLLATE "C" NOT NULL,
    accepted     boolean NOT NULL DEFAULT false,
    at           timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (person, room)
);

-- Meetings and notes refer to people by ID permanently, but an imported room can bring the same ID for someone
-- else. This table records which person each room knows under an ID, so that the room admits nobody else with it.
CREATE TABLE id_binding (
    room   text COLLATE "C" NOT NULL,
    id     text COLLATE "C" NOT NULL,
    number bigint NOT NULL, -- person.number; 0 for someone who was never in the directory
    PRIMARY KEY (room, id)
);

CREATE FUNCTION bind_id() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO phonghop.id_binding SELECT NEW.room, id, number FROM phonghop.person WHERE id = NEW.person
        ON CONFLICT (room, id) DO UPDATE SET number = excluded.number;
    RETURN NULL;
END $$;

CREATE TRIGGER bind_id AFTER INSERT ON member FOR EACH ROW EXECUTE FUNCTION bind_id();

-- Called in the transaction of a roster change. It rejects the ID of another room's person, unless
-- that person was admitted as a guest.
CREATE FUNCTION upsert_person(room_name text, person_id text, entry_json text, words text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO phonghop.person AS p (id, room, body, search_words) VALUES (person_id, room_name, entry_json, words)
        ON CONFLICT (id) DO UPDATE SET body = excluded.body, search_words = excluded.search_words WHERE p.room = excluded.room;
    IF FOUND THEN
        INSERT INTO phonghop.member (person, room) VALUES (person_id, room_name) ON CONFLICT DO NOTHING;
    ELSIF NOT EXISTS (SELECT FROM phonghop.member WHERE person = person_id AND room = room_name) THEN
        RAISE EXCEPTION 'the id % is that of a person of another room', person_id;
    END IF;
END $$;

-- Removes a membership. If it was the home room, the room that the person joined next becomes the home room.
CREATE FUNCTION remove_member(room_name text, person_id text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    next_room text;
BEGIN
    PERFORM FROM phonghop.person WHERE id = person_id FOR UPDATE;
    DELETE FROM phonghop.member WHERE person = person_id AND room = room_name;
    SELECT room INTO next_room FROM phonghop.member WHERE person = person_id ORDER BY number LIMIT 1;
    IF next_room IS NULL THEN
        DELETE FROM phonghop.person WHERE id = person_id AND room = room_name;
    ELSE
        UPDATE phonghop.person SET room = next_room WHERE id = person_id AND room = room_name;
    END IF;
END $$;

-- The remaining tables have the columns of a room's tables, in the same order, because rows are copied from there.

-- PINs and passwords.
CREATE TABLE secret (
    person     text COLLATE "C" PRIMARY KEY,
    hash       text COLLATE "C" NOT NULL, -- Argon2id in PHC form
    generation bigint NOT NULL DEFAULT 0, -- counts the person's new PINs
    state      text COLLATE "C" NOT NULL DEFAULT '' -- JSON of package account: rate limits, known devices, notices of PIN resets
);

-- Sign-in sessions. id increases in the order of creation. pending_wipe names the data that the device must
-- wipe after a remote sign-out; it is '' while the session is active. The row stays until the device confirms the wipe.
-- A session is valid in all rooms of which the person is a member.
CREATE TABLE session (
    id           bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    token_hash   bytea NOT NULL UNIQUE, -- SHA-256
    public_id    text COLLATE "C" NOT NULL, -- account.StoredSession.ID
    person       text COLLATE "C" NOT NULL,
    device       text COLLATE "C" NOT NULL,
    device_name  text NOT NULL,
    shared       boolean NOT NULL,
    started_at   bigint NOT NULL,
    expires_at   bigint NOT NULL,
    pending_wipe text COLLATE "C" NOT NULL DEFAULT '' CHECK (pending_wipe IN ('', 'sent', 'all')),
    rooms        text[] COLLATE "C" NOT NULL -- the rooms that the device used; after the session ends, those that await the wipe
);

CREATE INDEX session_public_id ON session (public_id);
CREATE INDEX session_person ON session (person);
CREATE INDEX session_expires_at ON session (expires_at);

-- E-mail addresses and phone numbers. They are separate from the roster, which everyone can read.
CREATE TABLE contact (
    person text COLLATE "C" PRIMARY KEY,
    mail   text NOT NULL,
    phone  text NOT NULL
);
