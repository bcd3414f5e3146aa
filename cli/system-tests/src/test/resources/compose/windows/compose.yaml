services:
  iis: { image: "mcr.microsoft.com/windows/servercore/iis", isolation: default, ports: ["8080:80"], credential_spec: { file: iis.json } }
