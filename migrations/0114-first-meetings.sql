-- Polls that did not say whether they are a first meeting were judged by their titles.
UPDATE polls SET meaning = '{"is_first_meeting":null}' WHERE meaning = '{}';
UPDATE polls SET meaning = REPLACE(meaning, '"is_first_meeting":null', '"is_first_meeting":true')
WHERE title LIKE '%首次%' OR title LIKE '%第一次%';
