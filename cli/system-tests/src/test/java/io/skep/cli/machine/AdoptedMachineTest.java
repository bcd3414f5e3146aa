package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a machine that Docker Machine created and that skep has never provisioned. The host is simulated. */
@Tag("tools")
class AdoptedMachineTest {
    /**
     * The config as docker-machine 0.16 writes it, with a placeholder for the store's directory and without the Swarm
     * options.
     */
    private static final String CONFIG = """
            {
                "ConfigVersion": 3,
                "Driver": {
                    "IPAddress": "127.0.0.1",
                    "MachineName": "web",
                    "SSHUser": "root",
                    "SSHPort": 22,
                    "SSHKeyPath": "STORE/machines/web/id_rsa",
                    "StorePath": "STORE",
                    "SwarmMaster": false,
                    "SwarmHost": "tcp://0.0.0.0:3376",
                    "SwarmDiscovery": "",
                    "EnginePort": 2376,
                    "SSHKey": "/home/somebody/.ssh/id_rsa"
                },
                "DriverName": "generic",
                "HostOptions": {
                    "Driver": "",
                    "Memory": 0,
                    "Disk": 0,
                    "EngineOptions": {
                        "ArbitraryFlags": [
                            "graph=/opt/docker"
                        ],
                        "Dns": null,
                        "GraphDir": "",
                        "Env": [
                            "CANARY=yes"
                        ],
                        "Ipv6": false,
                        "InsecureRegistry": [],
                        "Labels": [
                            "size=small"
                        ],
                        "LogLevel": "",
                        "StorageDriver": "overlay2",
                        "SelinuxEnabled": false,
                        "TlsVerify": true,
                        "RegistryMirror": [],
                        "InstallURL": "https://get.docker.com"
                    },
                    "AuthOptions": {
                        "CertDir": "STORE/certs",
                        "CaCertPath": "STORE/certs/ca.pem",
                        "CaPrivateKeyPath": "STORE/certs/ca-key.pem",
                        "CaCertRemotePath": "",
                        "ServerCertPath": "STORE/machines/web/server.pem",
                        "ServerKeyPath": "STORE/machines/web/server-key.pem",
                        "ClientKeyPath": "STORE/certs/key.pem",
                        "ServerCertRemotePath": "",
                        "ServerKeyRemotePath": "",
                        "ClientCertPath": "STORE/certs/cert.pem",
                        "ServerCertSANs": [],
                        "StorePath": "STORE/machines/web"
                    }
                },
                "Name": "web"
            }""";

    @TempDir
    private Path directory;

    private ShellCloud cloud;
    private Path machine = Path.of("");

    @BeforeEach
    void write_docker_machine_config() throws Exception {
        cloud = ShellCloud.create(directory);
        machine = Files.createDirectories(directory.resolve("store/machines/web"));
        Files.writeString(
                machine.resolve("config.json"),
                CONFIG.replace("STORE", directory.resolve("store").toString()));
        Files.writeString(machine.resolve("known_hosts"), "127.0.0.1 ssh-ed25519 AAAA\n");
    }

    @AfterEach
    void stop_cloud() {
        cloud.close();
    }

    @Test
    void upgrades_without_provisioning_first_and_keeps_the_original_settings() throws IOException {
        cloud.cli().runSuccessfully("upgrade", "web");

        assertThat(topology()).contains("\"version\": \"29.0.2+dfsg1-1\"").doesNotContain("\"source\"");
        assertThat(cloud.simulation().file("web", "/etc/docker/daemon.json"))
                .get()
                .asString()
                .contains("/opt/docker", "overlay2", "size=small", "provider=generic");
        assertThat(cloud.simulation().file("web", "/etc/systemd/system/docker.service.d/skep.conf"))
                .get()
                .asString()
                .contains("CANARY=yes");
    }

    @Test
    void upgrades_an_engine_from_dockers_packages_using_the_same_source() throws IOException {
        Files.writeString(Files.createDirectories(machine.resolve("skep")).resolve("version"), "28.5 docker\n");
        cloud.cli().runSuccessfully("provision", "web");

        cloud.cli().runSuccessfully("upgrade", "web");
        assertThat(topology()).contains("\"version\": \"5:29.0.2+dfsg1-1\"", "\"source\": \"docker\"");
        cloud.cli().runSuccessfully("provision", "web");
        assertThat(topology()).contains("\"version\": \"5:29.0.2+dfsg1-1\"", "\"source\": \"docker\"");
    }

    private String topology() throws IOException {
        return Files.readString(machine.resolve("skep/topology.json"));
    }
}
