-- What owners raise between the votes (议事厅), and objections to a named list. Both are numbered in one row for each estate.
CREATE TABLE issues (
    id TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES communities (id),
    -- The named list that this objects to.
    list_id TEXT,
    number BIGINT NOT NULL,
    version BIGINT NOT NULL,
    at BIGINT NOT NULL,
    masked_name TEXT NOT NULL,
    -- Both sealed by the vault, as those of objections are.
    person TEXT NOT NULL,
    text TEXT NOT NULL,
    -- SHA-256 of the secret with which the raiser adds photos.
    secret_digest TEXT NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('new', 'open', 'closed')),
    party TEXT CHECK (party IN ('party_branch', 'residents_committee', 'owners_committee', 'property_company')),
    -- A day in the estate's time zone, YYYY-MM-DD.
    due TEXT NOT NULL,
    summary TEXT,
    -- JSON: the public replies, what the issue led to, and which of the raiser's details the property company may see.
    handling TEXT NOT NULL,
    -- When person, text and photos are erased. NULL once they are.
    erase_at BIGINT,
    UNIQUE (community_id, number)
);

-- The property company's people. They are not in `memberships`, so whatever asks for a role takes them for strangers.
CREATE TABLE company_staff (
    community_id TEXT NOT NULL REFERENCES communities (id),
    account_id TEXT NOT NULL REFERENCES accounts (id),
    granted_at BIGINT NOT NULL,
    PRIMARY KEY (community_id, account_id)
);

CREATE INDEX company_staff_by_account ON company_staff (account_id);

-- SQLite cannot alter a CHECK, so the table is made anew with one more role. Renaming comes first: it keeps other writers out.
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
    CHECK ((role = 'reset') = (account_id IS NOT NULL)),
    CHECK (role IN ('operator', 'reset') OR community_id IS NOT NULL)
);

INSERT INTO invitations (
    id, digest, community_id, role, account_id, buildings, property_staff, invited_by, created_at, expires_at, ended, name
)
SELECT id, digest, community_id, role, account_id, buildings, property_staff, invited_by, created_at, expires_at, ended, name
FROM invitations_before;

DROP TABLE invitations_before;

CREATE INDEX invitations_by_community ON invitations (community_id, id);
