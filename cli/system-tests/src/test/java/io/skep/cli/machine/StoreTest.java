package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.cli.machine.MachineCliFixture.Result;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands that need no host. The expected output was recorded from docker-machine 0.16. */
class StoreTest {
    /** The config as docker-machine writes it, with a placeholder for the store's directory. */
    private static final String CONFIG = """
            {
                "ConfigVersion": 3,
                "Driver": {
                    "IPAddress": "127.0.0.1:1",
                    "MachineName": "m1",
                    "SSHUser": "",
                    "SSHPort": 0,
                    "SSHKeyPath": "",
                    "StorePath": "STORE",
                    "SwarmMaster": false,
                    "SwarmHost": "",
                    "SwarmDiscovery": "",
                    "URL": "tcp://127.0.0.1:1"
                },
                "DriverName": "none",
                "HostOptions": {
                    "Driver": "",
                    "Memory": 0,
                    "Disk": 0,
                    "EngineOptions": {
                        "ArbitraryFlags": [
                            "x=y"
                        ],
                        "Dns": null,
                        "GraphDir": "",
                        "Env": [],
                        "Ipv6": false,
                        "InsecureRegistry": [],
                        "Labels": [
                            "a=b"
                        ],
                        "LogLevel": "",
                        "StorageDriver": "",
                        "SelinuxEnabled": false,
                        "TlsVerify": true,
                        "RegistryMirror": [],
                        "InstallURL": "https://get.docker.com"
                    },
                    "SwarmOptions": {
                        "IsSwarm": false,
                        "Address": "",
                        "Discovery": "",
                        "Agent": false,
                        "Master": false,
                        "Host": "tcp://0.0.0.0:3376",
                        "Image": "swarm:latest",
                        "Strategy": "spread",
                        "Heartbeat": 0,
                        "Overcommit": 0,
                        "ArbitraryFlags": [],
                        "ArbitraryJoinFlags": [],
                        "Env": null,
                        "IsExperimental": false
                    },
                    "AuthOptions": {
                        "CertDir": "STORE/certs",
                        "CaCertPath": "STORE/certs/ca.pem",
                        "CaPrivateKeyPath": "STORE/certs/ca-key.pem",
                        "CaCertRemotePath": "",
                        "ServerCertPath": "STORE/machines/m1/server.pem",
                        "ServerKeyPath": "STORE/machines/m1/server-key.pem",
                        "ClientKeyPath": "STORE/certs/key.pem",
                        "ServerCertRemotePath": "",
                        "ServerKeyRemotePath": "",
                        "ClientCertPath": "STORE/certs/cert.pem",
                        "ServerCertSANs": [],
                        "StorePath": "STORE/machines/m1"
                    }
                },
                "Name": "m1"
            }""";

    private static final String UNKNOWN_MACHINE_ERROR =
            "Docker machine \"nope\" does not exist. Use \"docker-machine ls\" to list machines."
                    + " Use \"docker-machine create\" to add a new one.";

    @TempDir
    private Path store;

    private MachineCliFixture cli;

    @BeforeEach
    void create_machine() {
        cli = new MachineCliFixture(store);
        Result result = cli.run(
                "create",
                "-d",
                "none",
                "--url",
                "tcp://127.0.0.1:1",
                "--engine-label",
                "a=b",
                "--engine-opt",
                "x=y",
                "m1");
        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out())
                .isEqualTo("Creating CA: STORE/certs/ca.pem\nCreating client certificate: STORE/certs/cert.pem\n"
                                .replace("STORE", store.toString())
                        + "Running pre-create checks...\nCreating machine...\nTo see how to connect your Docker Client to"
                        + " the Docker Engine running on this virtual machine, run: docker-machine env m1\n");
    }

    @Test
    void writes_the_same_config_as_docker_machine() throws IOException {
        String config = CONFIG.replace("STORE", store.toString());
        assertThat(Files.readString(store.resolve("machines/m1/config.json"))).isEqualTo(config);
        assertThat(cli.run("inspect", "m1").out()).isEqualTo(config + "\n");
    }

    @Test
    void keys_are_readable_only_by_their_owner() throws IOException {
        for (String key : new String[] {"certs/ca-key.pem", "certs/key.pem", "machines/m1/config.json"}) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(store.resolve(key))))
                    .as(key)
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void a_second_machine_reuses_the_ca() throws IOException {
        String before = Files.readString(store.resolve("certs/ca.pem"));
        assertThat(cli.run("create", "-d", "none", "--url", "tcp://127.0.0.1:2", "m2")
                        .out())
                .doesNotContain("Creating CA");
        assertThat(Files.readString(store.resolve("certs/ca.pem"))).isEqualTo(before);
    }

    @Test
    void preserves_unknown_fields_and_rebases_paths_from_another_store() throws IOException {
        Path file = store.resolve("machines/m1/config.json");
        Files.writeString(
                file,
                CONFIG.replace("STORE", "/home/other/.docker/machine")
                        .replace("\"Name\": \"m1\"", "\"Name\": \"m1\",\n    \"Later\": {\"x\": 1}"));
        assertThat(cli.run("inspect", "-f", "{{.HostOptions.AuthOptions.StorePath}} {{.Later.x}}", "m1")
                        .out())
                .isEqualTo(store + "/machines/m1 1\n");
    }

    @Test
    void rejects_a_newer_config_version_and_lists_a_corrupt_config_as_an_error() throws IOException {
        Path file = store.resolve("machines/m1/config.json");
        Files.writeString(file, CONFIG.replace("\"ConfigVersion\": 3", "\"ConfigVersion\": 4"));
        assertThat(cli.run("url", "m1").err()).contains("config version 4", "newer version");

        Files.writeString(file, "{");
        Result listed = cli.run("ls");
        assertThat(listed.exitCode()).isZero();
        assertThat(listed.out()).containsPattern("m1 +- +not found +Error +Error loading host \"m1\": .*is not JSON");
    }

    @Test
    void lists_machines_in_natural_order_with_their_errors() {
        cli.run("create", "-d", "none", "--url", "tcp://127.0.0.1:2", "m10");
        cli.run("create", "-d", "none", "--url", "tcp://127.0.0.1:2", "m2");
        Result result = cli.run("ls");
        assertThat(result.exitCode()).isZero();
        assertThat(result.out().lines().toList())
                .hasSize(4)
                .first()
                .isEqualTo("NAME   ACTIVE   DRIVER   STATE     URL                 SWARM   DOCKER    ERRORS");
        assertThat(result.out().lines().map(line -> line.replaceFirst(" .*", "")))
                .containsExactly("NAME", "m1", "m2", "m10");
        assertThat(result.out())
                .contains(
                        "m1     -        none     Running   tcp://127.0.0.1:1           Unknown   Unable to query docker"
                                + " version: Cannot connect to the docker engine endpoint");
    }

    @ParameterizedTest
    @CsvSource({
        "label=a=b, m1",
        "label=a=c, ''",
        "name=^s.*2$, s2",
        "driver=NONE, 'm1,s1,s2'",
        "state=running, 'm1,s1,s2'",
        "state=Stopped, ''",
        "swarm=s1, 's1,s2'"
    })
    void lists_only_machines_that_match_the_filter(String filter, String names) {
        String discovery = "--swarm-discovery=token://x";
        cli.run("create", "-d", "none", "--url=tcp://127.0.0.1:2", "--swarm", "--swarm-master", discovery, "s1");
        cli.run("create", "-d", "none", "--url=tcp://127.0.0.1:2", "--swarm", discovery, "s2");
        assertThat(String.join(
                        ",",
                        cli.run("ls", "-q", "--filter", filter).out().lines().toList()))
                .isEqualTo(names);
        assertThat(cli.run("ls", "--format", "{{.Name}}:{{.Swarm}}").out()).isEqualTo("m1:\ns1:s1 (master)\ns2:s1\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "url m1 | 0 | tcp://127.0.0.1:1",
                "ip m1 | 0 | 127.0.0.1:1",
                "status m1 | 0 | Running",
                "ls --format {{.Name}}/{{.DriverName}}/{{.EngineOptions.Labels}} | 0 | m1/none/[a=b]",
                "inspect -f {{.DriverName}} m1 | 0 | none",
                "version | 0 | docker-machine version 0.16.2",
                "-v | 0 | docker-machine version 0.16.2",
                "url nope | 1 | NOBODY",
                "env nope | 1 | NOBODY",
                "ip m1 nope | 1 | NOBODY",
                "url | 1 | Error: No machine name(s) specified and no \"default\" machine exists",
                "url m1 m1 | 1 | Error: Expected one machine name as an argument",
                "active | 1 | No active host found",
                "active x | 1 | Error: Too many arguments given",
                "env -u m1 | 1 | Error: Expected no machine name when the -u flag is present",
                "env m1 | 1 | Error checking TLS connection: Error checking and/or regenerating the certs: There was an error",
                "config m1 | 1 | Error running connection boilerplate: Error checking and/or regenerating the certs",
                "config --swarm m1 | 1 | \"m1\" is not a swarm master",
                "version m1 | 1 | Unable to query docker version: Cannot connect to the docker engine endpoint",
                "start m1 | 1 | Machine \"m1\" is already running.",
                "stop m1 | 1 | hosts without a driver cannot be stopped",
                "kill m1 | 1 | hosts without a driver cannot be killed",
                "restart m1 | 1 | hosts without a driver cannot be restarted",
                "provision m1 | 1 | has no driver",
                "bogus | 1 | docker-machine: 'bogus' is not a docker-machine command. See 'docker-machine --help'.",
                "--bogus | 0 | flag provided but not defined: -bogus",
                "ls -t x | 0 | invalid value \"x\" for flag -t: parse error",
                "ls --filter foo | 1 | Unsupported filter syntax",
                "ls --filter foo=bar | 1 | Unsupported filter key 'foo'",
                "ls --filter name=( | 1 | error parsing regexp",
                "ls --format {{.Bogus}} | 1 | can't evaluate field Bogus",
                "inspect -f {{json}} m1 | 1 | wrong number of args for json: want 1 got 0",
                "scp a | 1 | Improper number of arguments",
                "scp nope:a b | 1 | Error loading host: NOBODY",
                "mount | 1 | Improper number of arguments",
                "ssh m1 ls | 1 | hosts without a driver cannot be reached with SSH",
                "rm | 1 | Error: Expected to get one or more machine names as arguments",
                "rm -y nope | 1 | Error removing host \"nope\": NOBODY",
                "rm -f nope | 0 | Can't remove \"nope\"",
                "create -d none | 1 | Error: No machine name specified",
                "create -d none --url u m1 | 1 | Docker machine \"m1\" already exists",
                "create -d none --url u a b | 1 | Invalid command line. Found extra arguments [b]",
                "create -d none --url u .. | 1 | Error creating machine: Invalid hostname specified. Allowed hostname chars",
                "create -d none --url u --swarm-discovery foo y | 1 | Swarm Discovery URL was in the wrong format: foo",
                "create -d none --bogus y | 1 | flag provided but not defined: -bogus",
                "create -d bogus y | 1 | Driver \"bogus\" not found. Do you have the plugin binary",
                "create -d generic y | 1 | generic driver requires the --generic-ip-address option",
                "create -d generic --generic-ip-address 127.0.0.1 --generic-ssh-key /nope y | 3 | SSH key does not exist",
            })
    void matches_the_exit_code_and_output_of_docker_machine(String line, int exitCode, String expectedOutput) {
        Result result = cli.run(line.strip().split(" "));
        assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
        assertThat(result.out() + result.err())
                .contains(expectedOutput.strip().replace("NOBODY", UNKNOWN_MACHINE_ERROR));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ls -h", "create -h", "create -d generic --help", "ssh --help", "help env", "help", "", "-h"})
    void help_prints_the_usage(String line) {
        Result result = cli.run(line.isEmpty() ? new String[0] : line.split(" "));
        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).startsWith("Usage: docker-machine ");
    }

    @Test
    void create_lists_the_options_of_the_driver() {
        assertThat(cli.run("create", "-d", "generic", "-h").out())
                .containsPattern("--generic-ssh-user \"root\" +SSH user \\[\\$GENERIC_SSH_USER]");
    }

    @Test
    void removes_a_machine_only_after_confirmation() {
        assertThat(cli.runWithInput("n\n", "rm", "m1").exitCode()).isZero();
        assertThat(cli.run("ls", "-q").out()).isEqualTo("m1\n");

        assertThat(cli.runWithInput("y\n", "rm", "m1").out()).contains("Are you sure? (y/n): Successfully removed m1");
        assertThat(cli.run("ls", "-q").out()).isEmpty();
        assertThat(store.resolve("machines/m1")).doesNotExist();
    }

    @Test
    void does_not_treat_dot_and_dot_dot_as_machines() {
        for (String name : List.of(".", "..")) {
            assertThat(cli.run("rm", "-f", name).err()).contains("does not exist");
            assertThat(store.resolve("machines/m1/config.json")).exists();
        }
    }

    @Test
    void does_not_replace_a_ca_key_whose_certificate_is_missing() throws IOException {
        Files.delete(store.resolve("certs/ca.pem"));
        Result result = cli.run("create", "-d", "none", "--url", "u", "m2");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("ca-key.pem", "Restore the certificate, or move the key");
        assertThat(store.resolve("certs/ca.pem")).doesNotExist();
    }

    @Test
    void reports_why_a_config_cannot_be_read() throws IOException {
        Path file = store.resolve("machines/m1/config.json");
        Files.write(file, new byte[] {(byte) 0xff});
        assertThat(cli.run("url", "m1").err()).contains("config.json: not valid UTF-8");

        Files.delete(file);
        assertThat(cli.run("url", "m1").err()).contains("config.json: no such file or directory");
    }

    @Test
    void rejects_an_environment_variable_that_is_not_a_number() throws Exception {
        MachineFlag flag =
                MachineFlag.number("generic-ssh-port", 22, "SSH port").withEnvVar("GENERIC_SSH_PORT");
        ParsedArguments arguments =
                ParsedArguments.parse(List.of(flag), List.of(), Map.of("GENERIC_SSH_PORT", "abc"), true);

        assertThatThrownBy(() -> arguments.number(flag.name()))
                .isInstanceOf(MachineError.class)
                .hasMessageContaining("invalid value \"abc\" in $GENERIC_SSH_PORT");
    }
}
