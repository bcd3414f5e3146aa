services:
  vault: { image: "hashicorp/vault:1.18", command: server, cap_add: [IPC_LOCK], ports: ["8200:8200"], environment: { VAULT_LOCAL_CONFIG: '{"storage": {"file": {"path": "/vault/file"}}, "listener": [{"tcp": { "address": "0.0.0.0:8200", "tls_disable": true}}]}' }, volumes: [file:/vault/file] }
volumes: { file: }
