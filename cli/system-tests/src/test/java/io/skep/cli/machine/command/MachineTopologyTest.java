package io.skep.cli.machine.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.cli.Main;
import io.skep.cli.context.CommandContext;
import io.skep.cli.machine.DockerMachine;
import io.skep.cli.machine.MachineCliFixture;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineUsageException;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.host.DriverMapping;
import io.skep.cli.machine.host.MachineDrivers;
import io.skep.cli.machine.host.MachineTopology;
import io.skep.cli.machine.host.engine.DesiredEngine;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the topology that skep generates from a machine's {@code create} flags. */
class MachineTopologyTest {
    @TempDir
    private Path store;

    @Test
    void maps_every_create_flag_to_the_topology() throws MachineUsageException {
        assertThat(topology(
                        "--engine-opt", "graph=/opt/docker",
                        "--engine-opt", "log-driver=syslog",
                        "--engine-opt", "log-opt=tag=a",
                        "--engine-opt", "--dns=10.0.0.1",
                        "--engine-opt", "dns=10.0.0.2",
                        "--engine-opt", "live-restore",
                        "--engine-opt", "mtu=1400",
                        "--engine-opt", "registry-mirror=http://one",
                        "--engine-registry-mirror", "http://two",
                        "--engine-insecure-registry", "reg:5000",
                        "--engine-storage-driver", "overlay2",
                        "--engine-label", "size=${small}",
                        "--engine-env", "HTTP_PROXY=http://p:1",
                        "--tls-san", "web.example.org",
                        "--generic-ssh-user", "admin",
                        "--generic-ssh-port", "2222",
                        "--generic-engine-port", "3000"))
                .isEqualTo("""
                        {
                            "skep": {
                                "name": "machine-web-1"
                            },
                            "tls": {
                                "clients": [],
                                "ca": {
                                    "certificate": "${file(\\"/certs/ca.pem\\")}",
                                    "key": "${sensitive(file(\\"/certs/ca-key.pem\\"))}"
                                },
                                "rotate": {
                                    "servers": "again"
                                }
                            },
                            "host": {
                                "machine": {
                                    "name": "web.1",
                                    "driver": {
                                        "generic": {
                                            "address": "127.0.0.1",
                                            "user": "admin",
                                            "port": 2222,
                                            "known_hosts": "/store/known_hosts"
                                        }
                                    },
                                    "engine": {
                                        "version": "28.5",
                                        "data_root": "/opt/docker",
                                        "log_driver": "syslog",
                                        "log_opts": {
                                            "tag": "a"
                                        },
                                        "registry_mirrors": [
                                            "http://one",
                                            "http://two"
                                        ],
                                        "options": {
                                            "dns": [
                                                "10.0.0.1",
                                                "10.0.0.2"
                                            ],
                                            "live-restore": true,
                                            "mtu": 1400
                                        },
                                        "storage_driver": "overlay2",
                                        "labels": {
                                            "size": "$${small}",
                                            "provider": "generic"
                                        },
                                        "environment": {
                                            "HTTP_PROXY": "http://p:1"
                                        },
                                        "insecure_registries": [
                                            "reg:5000"
                                        ],
                                        "tls": {
                                            "listen": "0.0.0.0:3000",
                                            "sans": [
                                                "web.example.org"
                                            ]
                                        }
                                    }
                                }
                            }
                        }
                        """);
    }

    @Test
    void rejects_removed_and_reserved_engine_options() {
        assertThatThrownBy(() -> topology("--engine-opt", "cluster-store=consul://c:8500"))
                .isInstanceOf(MachineError.class)
                .hasMessageContaining("Docker Engine 23.0 and later does not start with cluster-store");
        assertThatThrownBy(() -> topology("--engine-opt", "tlsverify"))
                .isInstanceOf(MachineError.class)
                .hasMessageContaining("skep manages the engine's listen address and TLS certificates");
    }

    @Test
    void honors_swarm_experimental_and_ignores_swarm_addr_like_docker_machine() throws MachineUsageException {
        assertThat(topology(
                        "--swarm",
                        "--swarm-discovery=nodes://10.0.0.5:2376",
                        "--swarm-experimental",
                        "--swarm-addr=10.9.9.9"))
                .contains("\"experimental\": true")
                .doesNotContain("10.9.9.9");
    }

    @Test
    void maps_legacy_swarm_flags_to_a_block_of_the_host() throws MachineUsageException {
        assertThat(topology(
                        "--swarm",
                        "--swarm-master",
                        "--swarm-discovery=nodes://10.0.0.5:2376",
                        "--swarm-strategy=binpack",
                        "--swarm-image=swarm:1.2.9",
                        "--swarm-host=tcp://0.0.0.0:4376",
                        "--swarm-opt=heartbeat=30s",
                        "--swarm-join-opt=--ttl=120s"))
                .contains("\"peer\": true")
                .contains("""
                                    "legacy_swarm": {
                                        "role": "manager",
                                        "agent": true,
                                        "discovery": "nodes://10.0.0.5:2376",
                                        "strategy": "binpack",
                                        "image": "swarm:1.2.9",
                                        "listen": "tcp://0.0.0.0:4376",
                                        "options": [
                                            "heartbeat=30s"
                                        ],
                                        "join_options": [
                                            "ttl=120s"
                                        ],
                                        "experimental": false,
                                        "engine_port": 2376
                                    }
                        """);
        assertThat(topology("--swarm", "--swarm-discovery=consul://c:8500/s"))
                .contains("\"role\": \"agent\"", "\"agent\": true");
        assertThat(topology("--swarm-master", "--swarm-discovery=consul://c:8500/s"))
                .contains("\"role\": \"manager\"", "\"agent\": false");
    }

    @Test
    void converts_dockerd_flags_to_their_daemon_json_form() throws MachineUsageException {
        String text = topology(
                "--engine-opt", "label=zone=a",
                "--engine-opt", "default-ulimit=nofile=1024:2048",
                "--engine-opt", "default-ulimit=core=-1",
                "--engine-opt", "add-runtime=crun=/usr/bin/crun",
                "--engine-opt", "feature=cdi=true",
                "--engine-opt", "default-address-pool=size=24,base=10.8.0.0/16");

        assertThat(text.replaceAll("[\\s\"]", ""))
                .contains(
                        "labels:{zone:a,provider:generic}",
                        "default-ulimits:{nofile:{Hard:2048,Name:nofile,Soft:1024},core:{Hard:-1,Name:core,Soft:-1}}",
                        "runtimes:{crun:{path:/usr/bin/crun}}",
                        "features:{cdi:true}",
                        "default-address-pools:[{base:10.8.0.0/16,size:24}]");
        assertThatThrownBy(() -> topology("--engine-opt", "default-ulimit=nofile=many"))
                .hasMessageContaining("default-ulimit=nofile=1024:2048");
    }

    private String topology(String... options) throws MachineUsageException {
        List<String> args = new ArrayList<>(List.of("-d", "generic", "--generic-ip-address", "127.0.0.1"));
        args.addAll(List.of(options));
        CommandContext context = new MachineCliFixture(store).context();
        ParsedArguments globals =
                ParsedArguments.parse(DockerMachine.GLOBAL_FLAGS, List.of(), context.environment(), false);
        MachineCommand create = MachineCommands.CREATE;
        DriverMapping driver = new MachineDrivers(new MachineInvocation(
                        "", globals, create, globals, List.of(), context, Optional.empty(), Main::run))
                .mappingFor("generic");
        List<MachineFlag> flags = new ArrayList<>(create.flags());
        flags.addAll(driver.flags());
        ParsedArguments arguments = ParsedArguments.parse(flags, args, context.environment(), true);
        MachineInvocation invocation = new MachineInvocation(
                "docker-machine", globals, create, arguments, List.of(), context, Optional.empty(), Main::run);
        MachineConfig machine = MachineCreateCommand.newConfig(invocation, "web.1", driver);
        return new MachineTopology(
                        machine,
                        invocation.drivers().reader(machine).access(machine),
                        List.of(Path.of("/certs/ca.pem"), Path.of("/certs/ca-key.pem")),
                        Path.of("/store"),
                        "again",
                        new DesiredEngine("28.5", ""))
                .toJson();
    }
}
