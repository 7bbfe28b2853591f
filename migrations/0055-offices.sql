-- Street offices (街道) and districts (区). An estate belongs to at most one street office, and that to at most one district.
CREATE TABLE offices (
    id TEXT PRIMARY KEY NOT NULL,
    version BIGINT NOT NULL,
    kind TEXT NOT NULL CHECK (kind IN ('street', 'district')),
    name TEXT NOT NULL,
    district_id TEXT REFERENCES offices (id),
    created_at BIGINT NOT NULL,
    CHECK (kind = 'street' OR district_id IS NULL)
);

CREATE INDEX offices_by_district ON offices (district_id);

-- They supervise the office's estates. No row in `memberships` says so: it is derived when access is decided.
CREATE TABLE office_staff (
    office_id TEXT NOT NULL REFERENCES offices (id),
    account_id TEXT NOT NULL REFERENCES accounts (id),
    granted_at BIGINT NOT NULL,
    PRIMARY KEY (office_id, account_id)
);

CREATE INDEX office_staff_by_account ON office_staff (account_id);

ALTER TABLE communities ADD COLUMN office_id TEXT REFERENCES offices (id);

CREATE INDEX communities_by_office ON communities (office_id, id);

-- The overview reads the active polls of some estates, and none of their ended ones.
CREATE INDEX polls_by_community_and_state ON polls (community_id, state);

-- SQLite cannot alter a CHECK, so the table is made anew. Renaming comes first: it keeps other writers out.
ALTER TABLE invitations RENAME TO invitations_before;

CREATE TABLE invitations (
    id TEXT PRIMARY KEY NOT NULL,
    digest TEXT NOT NULL UNIQUE,
    community_id TEXT REFERENCES communities (id),
    role TEXT NOT NULL CHECK (role IN (
        'operator', 'chair', 'member', 'supervisor', 'teller', 'canvasser', 'auditor', 'property_company', 'reset'
    )),
    account_id TEXT REFERENCES accounts (id),
    buildings TEXT NOT NULL,
    property_staff BOOLEAN NOT NULL,
    invited_by TEXT REFERENCES accounts (id),
    created_at BIGINT NOT NULL,
    expires_at BIGINT NOT NULL,
    ended TEXT CHECK (ended IN ('used', 'withdrawn')),
    name TEXT,
    office_id TEXT REFERENCES offices (id),
    CHECK ((role = 'reset') = (account_id IS NOT NULL)),
    CHECK (role IN ('operator', 'reset') OR community_id IS NOT NULL OR office_id IS NOT NULL),
    CHECK (office_id IS NULL OR (role = 'supervisor' AND community_id IS NULL))
);

INSERT INTO invitations (
    id, digest, community_id, role, account_id, buildings, property_staff, invited_by, created_at, expires_at, ended, name
)
SELECT id, digest, community_id, role, account_id, buildings, property_staff, invited_by, created_at, expires_at, ended, name
FROM invitations_before;

DROP TABLE invitations_before;

CREATE INDEX invitations_by_community ON invitations (community_id, id);
CREATE INDEX invitations_by_office ON invitations (office_id, id);
