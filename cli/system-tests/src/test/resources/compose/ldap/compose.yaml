services:
  openldap:
    image: osixia/openldap:1.5.0
    environment: { LDAP_TLS: 'false', LDAP_DOMAIN: example.org, LDAP_BASE_DN: "" }
    tty: true
    stdin_open: true
    volumes: [/var/lib/ldap, /etc/ldap/slapd.d]
    ports: ["389:389", "636:636"]
    domainname: "example.org"
    hostname: "ldap-server"
  phpldapadmin: { image: "osixia/phpldapadmin:latest", container_name: phpldapadmin, environment: { PHPLDAPADMIN_LDAP_HOSTS: openldap, PHPLDAPADMIN_HTTPS: "false" }, ports: ["8080:80"] }
