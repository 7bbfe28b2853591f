//! Errors in the fields of a request.

use yepiao_election::language::Text;

/// An invalid field, with a custom error message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidField {
    /// JSON pointer (RFC 6901) into the request's body.
    pub pointer: String,
    /// A stable, machine-readable error code.
    pub code: &'static str,
    /// The text in Chinese and English.
    pub messages: Text<String>,
}

refusals! {
    /// Why a field's value is not accepted.
    pub enum FieldError {
        Empty => (422, "empty", ["还没有填", "Please fill this in"]),
        /// The value is too short.
        Short => (422, "too_short", ["太短了，请写长一点", "This is too short"]),
        /// The value is too long.
        Long => (422, "too_long", ["太长了，请写短一点", "This is too long. Shorten it"]),
        /// The number is too large.
        Large => (422, "too_large", ["数目太大，请改小", "This number is too large"]),
        /// The value contains characters that are not allowed.
        Characters => (
            422,
            "unusable_characters",
            ["有不能用的字符，请改掉", "This contains characters that are not allowed"]
        ),
        /// The value is not a mobile number.
        NoMobile => (
            422,
            "not_mobile",
            ["请填 11 位的手机号", "Enter an 11-digit mobile number"]
        ),
        /// The value is not a phone number.
        NoPhone => (
            422,
            "not_phone",
            [
                "号码不对。手机号是 11 位，座机请带区号，境外号码请以 + 开头",
                "Enter an 11-digit mobile number, a landline with its area code, or + and an \
                 international number"
            ]
        ),
        /// The address names more than one flat.
        SeveralFlats => (
            422,
            "several_flats",
            [
                "一次只能填一套房的房号，如 3-2-501。有几套房的，请先填其中一套",
                "Enter only one flat, such as 3-2-501. If you have several, start with one of them"
            ]
        ),
        /// The value is not one of the known values.
        Unknown => (
            422,
            "unknown",
            ["这里不能填这个，请核对", "This value is not allowed here"]
        ),
        /// Nothing was selected.
        NotChosen => (422, "not_chosen", ["还没有选，请选一个", "Please choose one"]),
        /// The value is not a date.
        NotADate => (
            422,
            "not_date",
            ["请填写日期，例如 2027-03-01", "Enter a date such as 2027-03-01"]
        ),
        /// The value is not an RFC 3339 timestamp.
        NotATimestamp => (
            422,
            "not_timestamp",
            [
                "请填写日期、时间和时区，例如 2027-03-01T09:00:00+08:00",
                "Enter a date, time and UTC offset, such as 2027-03-01T09:00:00+08:00"
            ]
        ),
        /// The value is too easy to guess.
        Easy => (
            422,
            "too_easy",
            ["太容易被猜到，请换一个", "This is too easy to guess. Choose another"]
        ),
        /// The value is already in use.
        Taken => (422, "taken", ["已经有了，请换一个", "This already exists. Choose another"]),
        /// The time is in the past.
        Past => (
            422,
            "past",
            ["这个时间已经过了，请改晚一些", "This time has passed. Choose a later one"]
        ),
    }
}

impl FieldError {
    /// A stable, machine-readable error code.
    pub fn code(self) -> &'static str {
        self.describe().code
    }

    /// Returns a message that says what is wrong and how to fix it. It is shown next to the field.
    pub fn messages(self) -> Text<String> {
        self.describe().text
    }
}
