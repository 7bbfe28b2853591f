//! A request that loses a deadlock on PostgreSQL is retried.

use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, PgConnection};

use crate::support::server::Server;
use crate::support::wait::read_metric;

/// Makes the first new community fail as a deadlock does on a German server. A sequence counts the
/// attempts, because a rollback does not reset it.
const DEADLOCK_ONCE: &str = "
    CREATE SEQUENCE deadlock_attempts;
    CREATE FUNCTION deadlock_once() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF nextval('deadlock_attempts') = 1 THEN
            RAISE deadlock_detected USING
                MESSAGE = 'Verklemmung (Deadlock) entdeckt',
                DETAIL = 'Prozess 7 wartet auf ShareLock-Sperre auf Transaktion 9';
        END IF;
        RETURN NEW;
    END $$;
    CREATE TRIGGER deadlock_once BEFORE INSERT ON communities
        FOR EACH ROW EXECUTE FUNCTION deadlock_once()";

#[test]
#[ignore = "needs PostgreSQL"]
fn a_deadlock_is_retried_and_counted_when_the_server_speaks_another_language() {
    let server = Server::on_postgres();
    let operator = server.operator();
    PgConnection::establish(server.database()).unwrap().batch_execute(DEADLOCK_ONCE).unwrap();
    let retries = read_metric(&server, "yepiao_database_retries_total");

    operator.create_community("湖光小区");

    assert_eq!(read_metric(&server, "yepiao_database_retries_total"), retries + 1);
}
