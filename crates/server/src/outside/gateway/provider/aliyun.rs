//! Alibaba Cloud's SMS (`dysmsapi`) and its 短信认证 (`dypnsapi`), both in version 2017-05-25 and
//! signed with ACS3-HMAC-SHA256. All fields are in the URL, so the URL must never be logged.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use yepiao_flows::owners::sms_holds::HoldReason;
use yepiao_flows::owners::sms_signature::{CarrierFault, FilingFault};

use crate::outside::gateway::provider::{
    BEIJING_OFFSET_MS, Endpoint, ErrorClass, LimitPeriod, ProviderApi, ProviderError, SentMessage,
    SignatureStatus, Submission, clean_code, format_time, hmac_sha256, list_at, number_at,
    sha256_hex, text_at,
};
use crate::prelude::*;
use crate::state::urls::percent_encode;

const ALGORITHM: &str = "ACS3-HMAC-SHA256";
const VERSION: &str = "2017-05-25";
/// The maximum page size when listing sent messages.
const PAGE_SIZE: usize = 50;
/// The code's lifetime in minutes, as shown in the SMS verification (短信认证) templates.
const CODE_MINUTES: &str = "10";

pub(super) struct Aliyun {
    pub(super) endpoint: Endpoint,
    /// Whether this account uses the SMS verification product (短信认证).
    pub(super) is_codes_only: bool,
}

/// Builds the sorted query string, which is used both for signing and in the request.
fn canonical_query(fields: &[(&str, &str)]) -> Zeroizing<String> {
    let fields: BTreeMap<&str, &str> = fields.iter().copied().collect();
    let pairs = fields.into_iter().map(|(name, value)| format!("{name}={}", percent_encode(value)));
    Zeroizing::new(pairs.collect::<Vec<_>>().join("&"))
}

/// Returns the `Authorization` header of a request without a body. `headers` are in lower case and
/// in order.
fn authorize(key_id: &str, secret: &str, query: &str, headers: &[(&str, &str)]) -> String {
    let lines: String = headers.iter().map(|(name, value)| format!("{name}:{value}\n")).collect();
    let names = headers.iter().map(|(name, _)| *name).collect::<Vec<_>>().join(";");
    let request =
        Zeroizing::new(format!("POST\n/\n{query}\n{lines}\n{names}\n{}", sha256_hex(b"")));

    let signature =
        hmac_sha256(secret.as_bytes(), &format!("{ALGORITHM}\n{}", sha256_hex(request.as_bytes())));
    format!(
        "{ALGORITHM} Credential={key_id},SignedHeaders={names},Signature={}",
        hex::encode(signature)
    )
}

/// Classifies an error. Only the `explanation` tells which of a phone's limits was reached.
fn classify(code: &str, explanation: &str, is_codes_only: bool) -> ErrorClass {
    // 短信认证 has the same codes without the prefix.
    let name = code.strip_prefix("isv.").unwrap_or(code);
    ErrorClass::Hold(match (name, name.split('.').next().unwrap_or_default()) {
        ("AMOUNT_NOT_ENOUGH" | "OUT_OF_SERVICE", _) => HoldReason::Balance,
        (
            "PRODUCT_UN_SUBSCRIPT"
            | "PRODUCT_UNSUBSCRIBE"
            | "ACCOUNT_NOT_EXISTS"
            | "ACCOUNT_ABNORMAL"
            | "FUNCTION_NOT_OPENED"
            | "SECURITY_FROZEN_ACCOUNT",
            _,
        ) => HoldReason::Account,
        (_, "InvalidAccessKeyId" | "SignatureDoesNotMatch" | "IncompleteSignature") => {
            HoldReason::Keys
        }
        ("isp.RAM_PERMISSION_DENY" | "RAM_CHECK_FAILED" | "DENY_IP_RANGE", _)
        | (_, "Forbidden" | "NoPermission") => HoldReason::Permission,
        (_, "InvalidTimeStamp") => HoldReason::Clock,
        ("DAY_LIMIT_CONTROL" | "MONTH_LIMIT_CONTROL", _) => HoldReason::DailyLimit,
        (
            "SMS_SIGNATURE_ILLEGAL"
            | "SMS_SIGN_ILLEGAL"
            | "SIGN_NAME_ILLEGAL"
            | "SMS_SIGN_NAME_ILLEGAL"
            | "SIGN_STATE_ILLEGAL"
            | "SIGNATURE_BLACKLIST"
            | "SMS_SIGN_EMOJI_ILLEGAL"
            | "EXTEND_CODE_ERROR"
            | "ONE_CODE_MULTIPLE_SIGN",
            _,
        ) => HoldReason::Signature,
        // The explanation is 签名或者模版无效. Another invalid parameter may concern only one message.
        ("INVALID_PARAMETERS", _) if is_codes_only && explanation.contains("签名") => {
            HoldReason::PresetSignature
        }
        ("SMS_TEST_NUMBER_LIMIT", _) => HoldReason::TestSignature,
        // All messages of a template format their variables in the same way, so these errors affect
        // the whole template.
        (
            "SMS_TEMPLATE_ILLEGAL"
            | "SMS_CONTENT_ILLEGAL"
            | "UNSUPPORTED_CONTENT"
            | "SMS_CONTENT_MISMATCH_TEMPLATE_TYPE"
            | "TEMPLATE_MISSING_PARAMETERS"
            | "TEMPLATE_PARAMS_ILLEGAL"
            | "PARAM_LENGTH_LIMIT"
            | "PARAM_NOT_SUPPORT_URL"
            | "SMS_TEST_TEMPLATE_PARAMS_ILLEGAL",
            _,
        ) => HoldReason::Template,
        // The template is incompatible with a codes-only or test signature, or is meant for
        // international numbers.
        (
            "SMS_SIGNATURE_SCENE_ILLEGAL"
            | "SMS_TEST_SIGN_TEMPLATE_LIMIT"
            | "DOMESTIC_NUMBER_NOT_SUPPORTED",
            _,
        ) => HoldReason::Template,
        ("MOBILE_NUMBER_ILLEGAL" | "BLACK_KEY_CONTROL_LIMIT" | "CUSTOMER_REFUSED", _) => {
            return ErrorClass::Number;
        }
        ("MOBILE_SEND_LIMIT", _) => return ErrorClass::PhoneLimit(LimitPeriod::Hour),
        ("BUSINESS_LIMIT_CONTROL", _) if explanation.contains("天级") => {
            return ErrorClass::PhoneLimit(LimitPeriod::Day);
        }
        ("BUSINESS_LIMIT_CONTROL", _) if explanation.contains("小时级") => {
            return ErrorClass::PhoneLimit(LimitPeriod::Hour);
        }
        ("BUSINESS_LIMIT_CONTROL" | "FREQUENCY_FAIL" | "biz.FREQUENCY", _) => {
            return ErrorClass::PhoneLimit(LimitPeriod::Minute);
        }
        (_, "isp" | "Throttling" | "ServiceUnavailable" | "SignatureNonceUsed") => {
            return ErrorClass::Temporary;
        }
        (_, "InternalError" | "UnknownError") => return ErrorClass::Unknown,
        // PORT_NOT_REGISTERED falls through on purpose: it affects one carrier, and a hold would
        // also stop messages to the others.
        _ => return ErrorClass::Refused,
    })
}

/// Parses a row of `SignIspRegisterDetailList`. States 1 and 3 both mean registered, and 3 also
/// means that Alibaba has tested it.
fn find_carrier_fault(row: &Value) -> Option<CarrierFault> {
    let fault = match number_at(row, "/RegisterStatus")? {
        -2 => FilingFault::Missing,
        -1 => FilingFault::Pending,
        0 => FilingFault::Failed,
        2 => FilingFault::Lapsed,
        _ => return None,
    };
    Some(CarrierFault { carrier: clean_code(text_at(row, "/OperatorCode")), fault })
}

impl Aliyun {
    /// Makes a request. Returns its reply if that says `OK`.
    fn call(
        &self,
        action: &str,
        fields: &[(&str, &str)],
        now: Timestamp,
    ) -> Result<Value, ProviderError> {
        let mut nonce = [0; 16];
        getrandom::fill(&mut nonce)
            .ok()
            .ok_or_else(|| ProviderError::new(ErrorClass::Temporary, "no random numbers"))?;

        let body_digest = sha256_hex(b"");
        let date = format_time(now, "%Y-%m-%dT%H:%M:%SZ");
        let nonce = hex::encode(nonce);
        let mut headers = vec![
            ("host", self.endpoint.host()),
            ("x-acs-action", action),
            ("x-acs-content-sha256", body_digest.as_str()),
            ("x-acs-date", date.as_str()),
            ("x-acs-signature-nonce", nonce.as_str()),
            ("x-acs-version", VERSION),
        ];

        let query = canonical_query(fields);
        let authorization =
            authorize(&self.endpoint.keys.key_id, &self.endpoint.keys.key_secret, &query, &headers);
        headers.extend([("accept", "application/json"), ("authorization", authorization.as_str())]);

        let reply = self.endpoint.post(&query, &headers, b"")?;
        match text_at(&reply, "/Code") {
            "OK" => Ok(reply),
            "" => Err(ProviderError::unreadable()),
            code => {
                let class = classify(code, text_at(&reply, "/Message"), self.is_codes_only);
                Err(ProviderError::new(class, code))
            }
        }
    }
}

impl ProviderApi for Aliyun {
    fn submit(&self, submission: &Submission<'_>) -> Result<String, ProviderError> {
        let Submission { message, signature, template_id, .. } = *submission;
        let mut values: BTreeMap<&str, &str> = submission.values.iter().copied().collect();
        let (action, phone_field, reference_pointer) = if self.is_codes_only {
            values.retain(|name, _| *name == "code");
            values.insert("min", CODE_MINUTES);
            ("SendSmsVerifyCode", "PhoneNumber", "/Model/BizId")
        } else {
            ("SendSms", "PhoneNumbers", "/BizId")
        };

        let values_json = Zeroizing::new(serde_json::json!(values).to_string());
        let mut fields = vec![
            (phone_field, message.phone),
            ("SignName", signature),
            ("TemplateCode", template_id),
            ("OutId", message.id),
        ];
        if !values.is_empty() {
            fields.push(("TemplateParam", values_json.as_str()));
        }

        Ok(text_at(&self.call(action, &fields, message.now)?, reference_pointer).to_owned())
    }

    fn list_sent(
        &self,
        phone: &str,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Vec<SentMessage>, ProviderError> {
        // Around midnight, the provider may have filed the message under the other day.
        let local_time = sent_at + TimeDelta::millis(BEIJING_OFFSET_MS);
        let days = [local_time - TimeDelta::minutes(1), local_time + TimeDelta::minutes(1)];
        let page_size = PAGE_SIZE.to_string();

        let mut sent = Vec::new();
        for day in BTreeSet::from(days.map(|time| format_time(time, "%Y%m%d"))) {
            // A phone gets fewer than a hundred messages a day.
            for page in ["1", "2"] {
                let fields = [
                    ("PhoneNumber", phone),
                    ("SendDate", day.as_str()),
                    ("PageSize", page_size.as_str()),
                    ("CurrentPage", page),
                ];
                let reply = self.call("QuerySendDetails", &fields, now)?;
                let rows = list_at(&reply, "/SmsSendDetailDTOs/SmsSendDetailDTO");
                sent.extend(rows.iter().map(|row| SentMessage {
                    id: text_at(row, "/OutId").to_owned(),
                    reference: String::new(),
                    is_delivered: match number_at(row, "/SendStatus") {
                        Some(3) => Some(true),
                        Some(2) => Some(false),
                        _ => None,
                    },
                    code: clean_code(text_at(row, "/ErrCode")),
                }));
                if rows.len() < PAGE_SIZE {
                    break;
                }
            }
        }
        Ok(sent)
    }

    fn is_template_approved(
        &self,
        template_id: &str,
        now: Timestamp,
    ) -> Result<bool, ProviderError> {
        let reply = self.call("GetSmsTemplate", &[("TemplateCode", template_id)], now)?;
        Ok(number_at(&reply, "/TemplateStatus") == Some(1))
    }

    fn query_signature_status(
        &self,
        signature: &str,
        now: Timestamp,
    ) -> Result<Option<SignatureStatus>, ProviderError> {
        let reply = self.call("GetSmsSign", &[("SignName", signature)], now)?;
        Ok(Some(SignatureStatus {
            is_approved: number_at(&reply, "/SignStatus") == Some(1),
            carrier_faults: list_at(&reply, "/SignIspRegisterDetailList")
                .iter()
                .filter_map(find_carrier_fault)
                .collect(),
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_signature_matches_the_alibaba_sdk() {
        let query = canonical_query(&[
            ("TemplateParam", r#"{"code":"402917"}"#),
            ("PhoneNumbers", "13800000000"),
            ("SignName", "湖光社区"),
            ("TemplateCode", "SMS_1"),
        ]);
        let body_digest = sha256_hex(b"");
        let date = format_time(Timestamp::from_millis(1_800_000_000_999), "%Y-%m-%dT%H:%M:%SZ");
        let headers = [
            ("host", "dysmsapi.aliyuncs.com"),
            ("x-acs-action", "SendSms"),
            ("x-acs-content-sha256", body_digest.as_str()),
            ("x-acs-date", date.as_str()),
            ("x-acs-signature-nonce", "1"),
            ("x-acs-version", VERSION),
        ];

        let header = authorize("id", "secret", &query, &headers);
        assert!(
            header.ends_with(
                ",Signature=b8cbadad1c4956ab5c433a237e01eccdc7abe3bb0b7c2d4521454f0c974b5dec"
            ),
            "{header}"
        );
    }
}
