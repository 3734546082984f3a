# /etc/patroni/config.yml, written by three-hosts.sh.
scope: phonghop
name: "@NAME@"

restapi:
  listen: "@ME@:8008"
  connect_address: "@ME@:8008"
  certfile: /etc/phonghop-ha/ha.crt
  keyfile: /etc/phonghop-ha/postgres.key
  cafile: /etc/phonghop-ha/ha.crt
  verify_client: required

ctl:
  cacert: /etc/phonghop-ha/ha.crt
  certfile: /etc/phonghop-ha/ha.crt
  keyfile: /etc/phonghop-ha/postgres.key

# "etcd" (the v2 API) with Patroni 3, "etcd3" with Patroni 4.
# NEVER use etcd3 with Debian 12's Patroni 3.0.2: when a network partition heals, it promotes
# the old primary again, and everything that was acknowledged in the meantime is lost.
@DCS@:
  hosts: "@HOST1@:2379,@HOST2@:2379,@HOST3@:2379"
  protocol: https
  cacert: /etc/phonghop-ha/ha.crt
  cert: /etc/phonghop-ha/ha.crt
  key: /etc/phonghop-ha/postgres.key

bootstrap:
  dcs: # read at the very first start only; later use patronictl edit-config
    ttl: 20 # seconds; keep loop_wait + 2 * retry_timeout <= ttl
    loop_wait: 2
    retry_timeout: 8
    synchronous_mode: true
    synchronous_mode_strict: true # without a standby, stop writing rather than risk a loss
    postgresql:
      use_pg_rewind: true # needs data-checksums below
      parameters:
        max_connections: 200
        wal_sender_timeout: 5s # a silent synchronous standby stops all writes for this long
        wal_receiver_timeout: 5s
        wal_receiver_status_interval: 1s
        wal_retrieve_retry_interval: 500ms # writes wait until a standby has found the new primary
        wal_keep_size: 1GB # for pg_rewind, and for a host that comes back
        max_slot_wal_keep_size: 10GB # a stuck standby must not fill the primary's disk
  initdb:
    - encoding: UTF8
    - locale: C.UTF-8
    - data-checksums
  post_bootstrap: psql -X -f /etc/phonghop-ha/create-database.sql

postgresql:
  listen: "@ME@:5432"
  connect_address: "@ME@:5432"
  data_dir: /var/lib/postgresql/patroni
  bin_dir: /usr/lib/postgresql/@PG_VERSION@/bin
  pgpass: /var/lib/postgresql/patroni.pgpass
  use_unix_socket: true
  basebackup:
    checkpoint: fast # or a new standby waits for a spread checkpoint
  parameters:
    unix_socket_directories: /var/run/postgresql
    ssl: "on"
    ssl_cert_file: /etc/phonghop-ha/ha.crt
    ssl_key_file: /etc/phonghop-ha/postgres.key
  authentication:
    superuser:
      username: postgres
      password: "@ADMIN_PASSWORD@"
      sslmode: verify-ca
      sslrootcert: /etc/phonghop-ha/ha.crt
    replication:
      username: replica
      password: "@REPLICA_PASSWORD@"
      sslmode: verify-ca
      sslrootcert: /etc/phonghop-ha/ha.crt
  pg_hba:
    - local all postgres peer
    - hostssl all all @HOST1@/32 scram-sha-256
    - hostssl all all @HOST2@/32 scram-sha-256
    - hostssl all all @HOST3@/32 scram-sha-256
    - hostssl replication replica @HOST1@/32 scram-sha-256
    - hostssl replication replica @HOST2@/32 scram-sha-256
    - hostssl replication replica @HOST3@/32 scram-sha-256
