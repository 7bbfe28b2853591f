-- What an API token can be used for. Existing tokens can still only sign in.
ALTER TABLE program_tokens ADD COLUMN scope TEXT NOT NULL DEFAULT 'sign_in';

-- NULL if the token never expires.
ALTER TABLE program_tokens ADD COLUMN expires_at BIGINT;
