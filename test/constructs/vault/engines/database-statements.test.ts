import { mongodb } from '../../../../constructs/vault/engines/databases/mongodb-statements';
import { mysql } from '../../../../constructs/vault/engines/databases/mysql-statements';
import { postgres } from '../../../../constructs/vault/engines/databases/postgres-statements';
import { redis } from '../../../../constructs/vault/engines/databases/redis-statements';
import { Statements, type StatementTemplates } from '../../../../constructs/vault/engines/databases/statements';

const good: StatementTemplates = {
  creation: [`CREATE ROLE "{{name}}" LOGIN PASSWORD '{{password}}' VALID UNTIL '{{expiration}}';`],
  revocation: [`DROP ROLE IF EXISTS "{{name}}";`],
  renewal: [`ALTER ROLE "{{name}}" VALID UNTIL '{{expiration}}';`],
};
const refusal = (change: Partial<StatementTemplates>) => {
  try {
    new Statements('postgresql', { ...good, ...change });
    return 'taken';
  } catch (error) {
    return (error as Error).message;
  }
};

test('custom statements that create, renew and delete one user are accepted', () => {
  expect(refusal({})).toBe('taken');
});

test('statements that do not delete the user are refused', () => {
  expect(refusal({ revocation: [] })).toMatch(
    /^Statements for postgresql: revocation: {{name}} is missing\. Add a statement with it\.$/,
  );
  expect(refusal({ revocation: [`ALTER ROLE "{{name}}" NOLOGIN;`] })).toContain('revocation: DROP ROLE is missing');
});

test('statements without name, password or expiry are refused, and so are unknown placeholders', () => {
  expect(refusal({ creation: [`CREATE ROLE app PASSWORD '{{password}}' VALID UNTIL '{{expiration}}';`] })).toContain(
    'Statements for postgresql: creation: {{name}} is missing',
  );
  expect(refusal({ creation: [`CREATE ROLE "{{name}}" LOGIN PASSWORD '{{password}}';`] })).toContain(
    "creation: VALID UNTIL '{{expiration}}' is missing",
  );
  expect(refusal({ renewal: [] })).toContain('Statements for postgresql: renewal: {{name}} is missing');
  expect(refusal({ creation: [...(good.creation ?? []), 'GRANT app TO "{{user}}";'] })).toContain(
    "'{{user}}' is unknown to Vault",
  );
});

test('a name or a password without quotes is refused', () => {
  expect(refusal({ revocation: ['DROP ROLE {{name}};'] })).toContain("'{{name}}' has no quotes");
  const creation = [`CREATE ROLE "{{name}}" LOGIN PASSWORD "{{password}}" VALID UNTIL '{{expiration}}';`];
  expect(refusal({ creation })).toContain("'{{password}}' is not a string");
});

const user = `CREATE USER '{{name}}'@'%' IDENTIFIED BY '{{password}}' REQUIRE SSL;`;

describe('rights beyond one database are refused', () => {
  test.each([
    ['ALTER ROLE "{{name}}" SUPERUSER;', 'SUPERUSER'],
    ['GRANT pg_read_server_files TO "{{name}}";', 'pg_read_server_files'],
    ['GRANT shop_ro, pg_read_all_data TO "{{name}}";', 'pg_read_all_data'],
    ['GRANT rds_superuser TO "{{name}}";', 'rds_superuser'],
    [`ALTER ROLE "{{name}}" SET role = 'postgres';`, 'postgres'],
    ['GRANT admin TO "{{name}}";', 'GRANT admin'],
    ['GRANT SELECT ON ALL TABLES IN SCHEMA pg_catalog TO "{{name}}";', 'SCHEMA pg_catalog'],
    ['GRANT shop_rw TO "{{name}}" WITH ADMIN OPTION;', 'WITH ADMIN OPTION'],
    ['GRANT shop_rw TO PUBLIC;', 'GRANT shop_rw TO PUBLIC'],
  ])('in PostgreSQL: %s', (statement, found) => {
    expect(refusal({ creation: [...good.creation, statement] })).toContain(`for postgresql: creation: '${found}' `);
  });

  test.each([
    'GRANT pg_monitor TO "{{name}}";',
    'GRANT CONNECT ON DATABASE postgres TO "{{name}}";',
    'GRANT "postgres-readers" TO "{{name}}";',
    'ALTER ROLE "{{name}}" SET search_path TO public;',
    'GRANT shop_rw TO "{{name}}";',
  ])('but not in PostgreSQL: %s', (statement) => {
    expect(refusal({ creation: [...good.creation, statement] })).toBe('taken');
  });

  test.each([
    `GRANT ALL ON *.* TO '{{name}}'@'%';`,
    `GRANT SELECT ON \`shop%\`.* TO '{{name}}'@'%';`,
    `GRANT SELECT ON mysql.user TO '{{name}}'@'%';`,
    `GRANT PROXY ON 'root'@'%' TO '{{name}}'@'%';`,
    `GRANT SELECT ON shop.* TO '{{name}}'@'%' WITH GRANT OPTION;`,
  ])('in MySQL: %s', (statement) => {
    const revocation = [`DROP USER '{{name}}'@'%';`];
    expect(() => new Statements('mysql', { creation: [user, statement], revocation })).toThrow('for mysql: creation: ');
  });

  test.each([
    '{"roles":[{"role":"root"}]}',
    '{"roles": [{"role": "userAdminAnyDatabase", "db": "admin"}]}',
    '{"roles":["root"]}',
    '{"roles":[{"role":"readWrite","db":"admin"}]}',
  ])('in MongoDB: %s', (statement) => {
    const make = () => new Statements('mongodb', { creation: [statement], revocation: ['{"db":"a"}'] });
    expect(make).toThrow('for mongodb: creation: ');
  });

  test.each(['["~*","+@read"]', '["~cart:*","+@all"]', '["~cart:*","+acl|setuser"]', '["~cart:*","+@read","nopass"]'])(
    'in Redis: %s',
    (statement) => {
      expect(() => new Statements('redis', { creation: [statement], revocation: [] })).toThrow('for redis: creation: ');
    },
  );
});

test.each([
  'postgres',
  'rds_superuser',
  'rdsadmin',
  'cloudsqlsuperuser',
  'azure_pg_admin',
  'pg_read_all_data',
  'pg_write_all_data',
  'pg_execute_server_program',
])('%s gets no members, and no objects of a deleted user', (role) => {
  expect(() => postgres.memberOf(role)).toThrow(`Statements for postgresql: creation: '${role}' `);
  expect(() => postgres.actingAs(role)).toThrow(`'${role}' `);
  expect(() => postgres.memberOf('shop_rw', { objectsGoTo: role })).toThrow(`revocation: '${role}' `);
});

test('databases that contain the users of the server are refused', () => {
  expect(() => mysql.readOnly('mysql')).toThrow('contains the password hashes of all users');
  expect(() => mongodb.readWrite('admin')).toThrow('covers a database of the server');
});

test('a MySQL user who may connect without TLS is refused', () => {
  const creation = [`CREATE USER '{{name}}'@'%' IDENTIFIED BY '{{password}}';`];
  expect(() => new Statements('mysql', { creation, revocation: [`DROP USER '{{name}}'@'%';`] })).toThrow(
    'creation: REQUIRE SSL is missing',
  );
});

test('a PostgreSQL user is a member of its group role, and expires with its lease', () => {
  expect(postgres.memberOf('shop_rw', { objectsGoTo: 'shop_owner' })).toMatchObject({
    creation: [
      `CREATE ROLE "{{name}}" WITH LOGIN PASSWORD '{{password}}' VALID UNTIL '{{expiration}}' IN ROLE "shop_rw";`,
    ],
    renewal: [`ALTER ROLE "{{name}}" VALID UNTIL '{{expiration}}';`],
  });
});

test('objects can go to a role whose name is refused for a group role', () => {
  expect(postgres.memberOf('shop_rw', { objectsGoTo: 'admin' }).revocation.join()).toContain('TO "admin"');
});

test('a MySQL grant covers one database, although _ matches any character', () => {
  expect(mysql.readOnly('crm_a').creation[1]).toBe("GRANT SELECT ON `crm\\_a`.* TO '{{name}}'@'%';");
  expect(mysql.readWrite('crm').creation[1]).toBe("GRANT SELECT, INSERT, UPDATE, DELETE ON `crm`.* TO '{{name}}'@'%';");
});

test('a MongoDB user has one role in one database', () => {
  expect(mongodb.readOnly('analytics').creation).toEqual(['{"db":"admin","roles":[{"role":"read","db":"analytics"}]}']);
  expect(mongodb.readWrite('analytics').creation[0]).toContain('"role":"readWrite"');
  expect(mongodb.readOnly('analytics').revocation).toEqual(['{"db":"admin"}']);
});

test('a Redis user can access keys with one prefix, without commands that ignore prefixes', () => {
  expect(redis.readOnly('cart:').creation).toEqual(['["~cart:*","+@connection","+@read","-@dangerous"]']);
  expect(redis.readWrite('cart:').creation).toEqual(['["~cart:*","+@connection","+@read","+@write","-@dangerous"]']);
});

test('names that would need escaping in a statement are refused', () => {
  for (const name of ['a"; DROP TABLE x; --', 'Public', '', 'a b']) {
    expect(() => postgres.memberOf(name)).toThrow('is not a plain name in SQL');
    expect(() => postgres.memberOf('ro', { objectsGoTo: name })).toThrow('is not a plain name in SQL');
    expect(() => mysql.readOnly(name)).toThrow('is not a plain name in SQL');
  }
  for (const prefix of ['*', '', 'cart:*', 'a b'])
    expect(() => redis.readOnly(prefix)).toThrow('is not a prefix of keys');
});
