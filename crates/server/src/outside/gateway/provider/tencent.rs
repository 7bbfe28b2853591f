//! Tencent Cloud's SMS in version 2021-01-11, signed with TC3-HMAC-SHA256.

use serde_json::{Value, json};
use yepiao_flows::owners::sms_holds::HoldReason;

use crate::outside::gateway::provider::{
    Endpoint, ErrorClass, LimitPeriod, ProviderApi, ProviderError, SentMessage, Submission,
    clean_code, format_time, hmac_sha256, list_at, number_at, sha256_hex, text_at,
};
use crate::prelude::*;

const ALGORITHM: &str = "TC3-HMAC-SHA256";
const VERSION: &str = "2021-01-11";
const CONTENT_TYPE: &str = "application/json";
const SIGNED_HEADERS: &str = "content-type;host";

pub(super) struct Tencent {
    pub(super) endpoint: Endpoint,
    /// The `SmsSdkAppId`.
    pub(super) app_id: String,
    pub(super) region: String,
}

/// Returns the `Authorization` header of a request.
fn authorize(key_id: &str, secret: &str, host: &str, body: &[u8], now: Timestamp) -> String {
    let request = format!(
        "POST\n/\n\ncontent-type:{CONTENT_TYPE}\nhost:{host}\n\n{SIGNED_HEADERS}\n{}",
        sha256_hex(body)
    );

    let day = format_time(now, "%Y-%m-%d");
    let scope = format!("{day}/sms/tc3_request");
    let text =
        format!("{ALGORITHM}\n{}\n{scope}\n{}", now.as_seconds(), sha256_hex(request.as_bytes()));

    let day_key = hmac_sha256(Zeroizing::new(format!("TC3{secret}")).as_bytes(), &day);
    let signature = ["sms", "tc3_request", text.as_str()]
        .into_iter()
        .fold(day_key, |key, part| hmac_sha256(key.as_ref(), part));

    format!(
        "{ALGORITHM} Credential={key_id}/{scope}, SignedHeaders={SIGNED_HEADERS}, Signature={}",
        hex::encode(signature)
    )
}

fn classify(code: &str) -> ErrorClass {
    ErrorClass::Hold(match code.split_once('.').unwrap_or((code, "")) {
        (_, "InsufficientBalanceInSmsPackage" | "ServiceSuspendDueToArrears") => {
            HoldReason::Balance
        }
        (
            _,
            "SdkAppIdNotExist" | "SdkAppIdIsDisabled" | "SmsSdkAppIdVerifyFail" | "AppidAndBizId",
        ) => HoldReason::Account,
        // As a top-level code, this refers to `--sms-region`. As a subcode, it refers to the phone
        // number's region.
        ("UnsupportedRegion", _) => HoldReason::Account,
        (
            _,
            "IncorrectPhoneNumber"
            | "PhoneNumberParseFail"
            | "PhoneNumberInBlacklist"
            | "UnsupportedRegion",
        ) => {
            return ErrorClass::Number;
        }
        // The template was registered as advertising, or for numbers abroad.
        (
            _,
            "IndividualUserMarketingSmsPermissionDeny"
            | "MarketingSendTimeConstraint"
            | "GlobalTemplateToChineseMainlandPhone",
        ) => HoldReason::Template,
        (_, "SignatureExpire" | "RequestTimeException") => HoldReason::Clock,
        ("UnauthorizedOperation" | "IpNotInWhitelist" | "IpInBlacklist", _)
        | (_, "UnauthorizedOperation" | "ProhibitSubAccountUse" | "NotEnterpriseCertification") => {
            HoldReason::Permission
        }
        ("AuthFailure", _) => HoldReason::Keys,
        (_, "AppDailyLimit" | "AppMainlandChinaDailyLimit" | "DailyLimit") => {
            HoldReason::DailyLimit
        }
        (
            _,
            "SignatureIncorrectOrUnapproved"
            | "MissingSignature"
            | "MissingSignatureList"
            | "QualificationIdNotApproved",
        ) => HoldReason::Signature,
        // All messages of a template format their variables in the same way, so these errors affect
        // the whole template.
        (
            _,
            "TemplateIncorrectOrUnapproved"
            | "TemplateUnapprovedOrNotExist"
            | "TemplateIdNotExist"
            | "MissingTemplateList"
            | "TemplateParamSetNotMatchApprovedTemplate"
            | "TemplateParameterFormatError"
            | "TemplateParameterLengthLimit"
            | "ProhibitedUseUrlInTemplateParameter"
            | "UnsupportedTemplateVariable"
            | "ContentLengthLimit"
            | "ContainSensitiveWord"
            | "DirtyWordFound",
        ) => HoldReason::Template,
        (_, "PhoneNumberThirtySecondLimit") => return ErrorClass::PhoneLimit(LimitPeriod::Minute),
        (_, "PhoneNumberOneHourLimit" | "DeliveryFrequencyLimit") => {
            return ErrorClass::PhoneLimit(LimitPeriod::Hour);
        }
        (_, "PhoneNumberDailyLimit" | "PhoneNumberSameContentDailyLimit") => {
            return ErrorClass::PhoneLimit(LimitPeriod::Day);
        }
        ("RequestLimitExceeded" | "ServiceUnavailable", _) => return ErrorClass::Temporary,
        ("InternalError", _) => return ErrorClass::Unknown,
        _ => return ErrorClass::Refused,
    })
}

impl Tencent {
    /// Sends a request, and returns the response or the error that it reports.
    fn call(&self, action: &str, fields: &Value, now: Timestamp) -> Result<Value, ProviderError> {
        let body = Zeroizing::new(fields.to_string());
        let keys = &self.endpoint.keys;
        let authorization =
            authorize(&keys.key_id, &keys.key_secret, self.endpoint.host(), body.as_bytes(), now);
        let seconds = now.as_seconds().to_string();
        let headers = [
            ("authorization", authorization.as_str()),
            ("content-type", CONTENT_TYPE),
            ("host", self.endpoint.host()),
            ("x-tc-action", action),
            ("x-tc-region", self.region.as_str()),
            ("x-tc-timestamp", seconds.as_str()),
            ("x-tc-version", VERSION),
        ];

        let mut reply = self.endpoint.post("", &headers, body.as_bytes())?;
        let reply =
            reply.get_mut("Response").map(Value::take).ok_or_else(ProviderError::unreadable)?;
        match text_at(&reply, "/Error/Code") {
            "" => Ok(reply),
            code => Err(ProviderError::new(classify(code), code)),
        }
    }
}

impl ProviderApi for Tencent {
    fn submit(&self, submission: &Submission<'_>) -> Result<String, ProviderError> {
        let values: Vec<&str> = submission.values.iter().map(|(_, value)| *value).collect();
        let fields = json!({
            "PhoneNumberSet": [format!("+86{}", submission.message.phone)],
            "SmsSdkAppId": self.app_id,
            "SignName": submission.signature,
            "TemplateId": submission.template_id,
            "TemplateParamSet": values,
            "SessionContext": submission.message.id,
        });

        let reply = self.call("SendSms", &fields, submission.message.now)?;
        match text_at(&reply, "/SendStatusSet/0/Code") {
            "Ok" => Ok(text_at(&reply, "/SendStatusSet/0/SerialNo").to_owned()),
            "" => Err(ProviderError::unreadable()),
            code => Err(ProviderError::new(classify(code), code)),
        }
    }

    /// Tencent lists a message only after the carrier has reported on it. Our message id is
    /// included only if Tencent support has enabled that for the account.
    fn list_sent(
        &self,
        phone: &str,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Vec<SentMessage>, ProviderError> {
        let fields = json!({
            "PhoneNumber": format!("+86{phone}"),
            "SmsSdkAppId": self.app_id,
            "BeginTime": (sent_at - TimeDelta::minutes(1)).as_seconds(),
            "Offset": 0,
            "Limit": 100,
        });

        let reply = self.call("PullSmsSendStatusByPhoneNumber", &fields, now)?;
        let rows = list_at(&reply, "/PullSmsSendStatusSet").iter().map(|row| SentMessage {
            id: text_at(row, "/SessionContext").to_owned(),
            reference: text_at(row, "/SerialNo").to_owned(),
            is_delivered: match text_at(row, "/ReportStatus") {
                "SUCCESS" => Some(true),
                "FAIL" => Some(false),
                _ => None,
            },
            code: clean_code(text_at(row, "/Description")),
        });
        Ok(rows.collect())
    }

    fn is_template_approved(
        &self,
        template_id: &str,
        now: Timestamp,
    ) -> Result<bool, ProviderError> {
        let Ok(number) = template_id.parse::<u64>() else { return Ok(false) };
        let fields = json!({ "International": 0, "TemplateIdSet": [number] });
        let reply = self.call("DescribeSmsTemplateList", &fields, now)?;
        Ok(number_at(&reply, "/DescribeTemplateStatusSet/0/StatusCode") == Some(0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_signature_matches_the_tencent_sdk() {
        assert_eq!(
            authorize(
                "id",
                "secret",
                "sms.tencentcloudapi.com",
                b"{}",
                Timestamp::from_millis(1_800_000_000_000)
            ),
            "TC3-HMAC-SHA256 Credential=id/2027-01-15/sms/tc3_request, \
             SignedHeaders=content-type;host, \
             Signature=3718601ff2da5f4cc401dde579ea00a3cb00b34a5fc33a964434fafa1a9d6652"
        );
    }
}
