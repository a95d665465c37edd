const USER_ID = `to_regrole('"{{name}}"')`;
const SESSIONS = `FROM pg_stat_activity WHERE usename = '{{name}}'`;
const OWNED = `refobjid = ${USER_ID} AND deptype = 'o' AND dbid IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))`;

/**
 * Handles the errors that no retry can fix, and records the reason as the comment of the user. The lease ends: a failure would stop the
 * revocation of a prefix before its other users. Vault retries after any other error, such as a lock timeout.
 */
const KEEP_USER = `EXCEPTION WHEN dependent_objects_still_exist OR insufficient_privilege OR undefined_object THEN
  RAISE WARNING 'Vault locked out %, but did not drop it: %', '{{name}}', SQLERRM;
  EXECUTE format('COMMENT ON ROLE %I IS %L', '{{name}}', 'Locked out by Vault: ' || SQLERRM);`;

/**
 * Statements that lock a user out, give its objects to `heir`, and drop it.
 *
 * Vault runs all statements in one transaction. They commit the lock-out first, so that it applies during the clean-up, and survives its failure.
 */
export function revocationStatements(groupRole: string, heir: string): string[] {
  // An open transaction of the user can hold a lock on its role.
  const lockOut = `
    BEGIN ${withUserPrivileges(`PERFORM pg_terminate_backend(pid) ${SESSIONS};`)} EXCEPTION WHEN OTHERS THEN NULL; END;
    ALTER ROLE "{{name}}" NOLOGIN PASSWORD NULL;`;
  // A pool can reconnect before the commit. A remaining session could create an object between REASSIGN OWNED and DROP OWNED.
  const endSessions = `
    ${withUserPrivileges(`PERFORM pg_terminate_backend(pid, 2000) ${SESSIONS};`)}
    PERFORM pg_stat_clear_snapshot();
    IF EXISTS (SELECT ${SESSIONS}) THEN RAISE 'The user % still has a session.', '{{name}}'; END IF;`;
  // DROP OWNED runs only after the objects are reassigned, and so removes only privileges. If it fails, they stay reassigned.
  const cleanUp = `
    BEGIN
      IF EXISTS (SELECT FROM pg_shdepend WHERE ${OWNED}) THEN ${reassignObjects(groupRole, heir)} END IF;
      BEGIN ${withUserPrivileges('DROP OWNED BY "{{name}}";')} DROP ROLE "{{name}}"; ${KEEP_USER} END;
    ${KEEP_USER} END;`;
  return [ifUserExists(lockOut), 'COMMIT AND CHAIN;', ifUserExists(endSessions), ifUserExists(cleanUp)];
}

function reassignObjects(groupRole: string, heir: string): string {
  const reassign = `REASSIGN OWNED BY "{{name}}" TO "${heir}";`;
  if (heir === groupRole) return withUserPrivileges(reassign);
  // Default privileges do not cover reassigned objects, so the next user could not read them.
  const shareWithGroup = `
    FOR owned IN SELECT type, identity, allowed FROM pg_shdepend, pg_identify_object(classid, objid, 0)
      JOIN (VALUES ('table', 'SELECT, INSERT, UPDATE, DELETE'), ('large object', 'SELECT, UPDATE'), ('sequence', 'USAGE, SELECT'), ('schema', 'USAGE'))
      AS kinds (type, allowed) USING (type) WHERE ${OWNED}
    LOOP EXECUTE format('GRANT %s ON %s %s TO %I', owned.allowed, owned.type, owned.identity, '${groupRole}'); END LOOP;`;
  // REASSIGN OWNED needs the privileges of both roles. An account with only the admin option gets them through the user.
  return `
    DECLARE owned record; lacks_heir boolean := NOT pg_has_role('${heir}', 'USAGE'); BEGIN
      IF lacks_heir THEN EXECUTE format('GRANT %I TO %I', '${heir}', '{{name}}'); END IF;
      ${withUserPrivileges(`${shareWithGroup} ${reassign}`)}
      IF lacks_heir THEN REVOKE "${heir}" FROM "{{name}}"; END IF;
    END;`;
}

/** Gives Vault's account the privileges of the user and its group role while `sql` runs. An account with `NOINHERIT` must switch roles. */
function withUserPrivileges(sql: string): string {
  return `
    GRANT "{{name}}" TO CURRENT_USER;
    IF NOT pg_has_role('{{name}}', 'USAGE') THEN SET LOCAL ROLE "{{name}}"; END IF;
    ${sql}
    RESET ROLE; REVOKE "{{name}}" FROM CURRENT_USER;`;
}

/** Skips a user that was dropped by hand. The timeout is short, because Vault issues no credentials of the connection while it waits. */
function ifUserExists(sql: string): string {
  const block = `DO $$ BEGIN IF ${USER_ID} IS NOT NULL THEN SET LOCAL lock_timeout = '2s'; ${sql} END IF; END $$;`;
  return block.replace(/\s+/g, ' ');
}
