//! Identifies a staff member by the request's bearer token, which is either a session's access
//! token or an API token.

use yepiao_flows::accounts::access::Credential;
use yepiao_flows::accounts::program_tokens::{self, ProgramToken, Scope, TokenScope};

use crate::http::router;
use crate::http::session::read_origin;
use crate::prelude::*;

impl Call {
    /// Returns the credential for one transaction, which must check that it is still valid.
    pub(super) async fn read_credential(&self, is_write: bool) -> Result<Credential, Problem> {
        let credential = match self.bearer_token() {
            None => Err(Code::NotSignedIn),
            Some(secret) if program_tokens::has_prefix(secret) => {
                let token = self.find_api_token(secret).await?;
                self.admit_api_token(token, is_write)
            }
            Some(access_token) => self.admit_access_token(access_token),
        };
        credential.map_err(|code| self.problem(code.into()))
    }

    fn admit_access_token(&self, token: &str) -> Result<Credential, Code> {
        let claims =
            self.service.tokens().verify(token, self.service.now()).ok_or(Code::NotSignedIn)?;
        if !self.service.limits().allow_account(&claims.sub) {
            return Err(Code::TooMany);
        }
        Ok(Credential::Session(claims.sid))
    }

    /// Looks up an API token that may be sent as a bearer token, and records its use.
    async fn find_api_token(&self, secret: &str) -> Result<ProgramToken, Problem> {
        let secret = Zeroizing::new(secret.to_owned());
        let token = self
            .query_anonymous_value(move |ctx| Ok(program_tokens::find_bearer_token(ctx, &secret)?))
            .await?
            .ok_or_else(|| self.problem(Code::UnknownApiToken.into()))?;

        if program_tokens::should_record_use(&token, self.service.now()) {
            let id = token.id.clone();
            let origin = read_origin(self);
            // A failure is only logged, so that clients can still read when the disk is full.
            let _ = self
                .write_anonymous_value(move |ctx| {
                    Ok(program_tokens::record_use(ctx, &id, &origin)?)
                })
                .await;
        }
        Ok(token)
    }

    fn admit_api_token(&self, token: ProgramToken, is_write: bool) -> Result<Credential, Code> {
        // This comes first, so that a revoked token cannot use up the quota of the valid ones.
        program_tokens::check_valid(&token, self.service.now()).map_err(Code::Refused)?;
        if !self.service.limits().allow_api_tokens(&token.account_id) {
            return Err(Code::TooMany);
        }

        // Even a permitted operation gets no write transaction. This also rules out stored replies
        // and every access that has to be logged, such as exporting a list.
        if token.scope == TokenScope::ReadOnly && (is_write || !self.accepts_read_only_tokens()) {
            return Err(Code::Refused(Refusal::TokenReadOnly));
        }

        let scopes = program_tokens::list_scopes(token.scope);
        if !scopes.is_empty() && !self.is_open_to(scopes, is_write) {
            return Err(Code::Refused(Refusal::TokenLimited));
        }
        Ok(Credential::ApiToken(token.id))
    }

    /// A `GET` writes only to log an access to personal data, which a limited token may not have.
    fn is_open_to(&self, scopes: &[Scope], is_write: bool) -> bool {
        let needed = router::find_policy(&self.request).and_then(|policy| policy.scope);
        let is_logged_read = is_write && self.request.method().is_safe();

        needed.is_some_and(|scope| scopes.contains(&scope)) && !is_logged_read
    }

    fn accepts_read_only_tokens(&self) -> bool {
        router::find_policy(&self.request).is_some_and(|policy| policy.accepts_read_only_tokens)
    }
}
