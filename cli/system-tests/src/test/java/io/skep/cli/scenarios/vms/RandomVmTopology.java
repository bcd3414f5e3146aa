package io.skep.cli.scenarios.vms;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A random topology on a {@link VmProvider}, whose dependents reach their VMs in different ways, and random edits to it. */
final class RandomVmTopology {
    static final List<String> NAMES = List.of("alpha", "bravo", "charlie", "delta", "echo", "foxtrot", "golf");
    static final List<String> MANAGERS = NAMES.subList(0, 3);
    private static final List<String> TYPES = List.of("fake_record", "fake_volume_attachment", "fake_eip_association");

    static final String MODULE = """
            terraform {
              required_providers {
                fake = { source = "example/fake" }
              }
            }
            variable "objects" { type = map(object({ name = string, note = string })) }
            resource "fake_record" "inner" {
              for_each = var.objects
              name     = each.value.name
              note     = each.value.note
            }
            """;

    private enum Way {
        VM,
        LOCAL,
        SPLAT,
        MODULE,
        DATA,
        HOST,
        PREVIOUS,
        UNCHANGED,
        DEPENDS_ON
    }

    /** Its instances are named {@code NODE-LABEL}. A new address replaces them, or else updates them. */
    private record Dependent(String label, String type, Way way, boolean isReplaced) {
        String address() {
            return type + "." + label;
        }
    }

    final int batch;
    private final Random random;
    private final List<Dependent> dependents = new ArrayList<>();
    private final boolean hasParts;
    private final boolean acceptsKeys;
    private final boolean readsFirstDependent;
    private final Map<String, Integer> images = new TreeMap<>();
    private int size = 5;
    private int memory;
    private int note;
    private int suffix;

    RandomVmTopology(Random random) {
        this.random = random;
        batch = 1 + random.nextInt(2);
        hasParts = random.nextInt(3) == 0;
        acceptsKeys = random.nextBoolean();
        for (int index = random.nextInt(3); index >= 0; index--) {
            Way way = Way.values()[random.nextInt(Way.values().length)];
            boolean canFollow = !dependents.isEmpty()
                    && !List.of(Way.SPLAT, Way.MODULE)
                            .contains(dependents.getLast().way());
            dependents.add(new Dependent(
                    "d" + index,
                    TYPES.get(random.nextInt(TYPES.size())),
                    canFollow && random.nextBoolean() ? Way.PREVIOUS : way == Way.PREVIOUS ? Way.VM : way,
                    random.nextInt(4) > 0));
        }
        readsFirstDependent = random.nextBoolean()
                && List.of(Way.VM, Way.LOCAL, Way.DATA)
                        .contains(dependents.getFirst().way());
        NAMES.forEach(name -> images.put(name, 0));
    }

    List<String> names() {
        return NAMES.subList(0, size);
    }

    /** Returns whether a dependent waits for all VMs, so that no turn can hold it. */
    boolean tiesAllVms() {
        return dependents.stream().anyMatch(dependent -> dependent.way() == Way.DEPENDS_ON);
    }

    List<String> labels() {
        return dependents.stream().map(Dependent::label).toList();
    }

    /** Makes a random edit, and returns its name. */
    String edit() {
        String edit = List.of(
                        "update", "update", "replace", "replace", "replace one", "live", "rename", "grow", "shrink")
                .get(random.nextInt(9));
        switch (edit) {
            case "update" -> memory++;
            case "replace" -> images.replaceAll((_, image) -> image + 1);
            case "replace one" -> images.merge(NAMES.get(random.nextInt(size)), 1, Integer::sum);
            case "live" -> note++;
            case "rename" -> suffix++;
            case "grow" -> size = Math.min(size + 1, NAMES.size());
            default -> size = Math.max(size - 1 - random.nextInt(2), MANAGERS.size());
        }
        return edit;
    }

    String text() {
        StringBuilder text = new StringBuilder(
                ProviderVmsFixture.TOPOLOGY.substring(0, ProviderVmsFixture.TOPOLOGY.indexOf("resource ")));
        text.append("""
                locals {
                  images = { %s }
                  ips    = { for name, vm in fake_vm.all : name => vm.ip }
                }
                swarm {
                  upgrade { batch = %d }
                }
                resource "fake_vm" "all" {
                  for_each = local.images
                  name     = each.key
                  image    = each.value
                  memory   = %d
                  note     = %d
                }
                host "all" {
                  for_each = fake_vm.all
                  driver "provider" {
                    resource        = each.value
                    address         = each.value.ip
                    live_attributes = ["note", "ip"]
                    %s
                  }
                  engine {}
                  swarm { role = contains(["alpha", "bravo", "charlie"], each.key) ? "manager" : "worker" }
                }
                service "web" {
                  image    = "web:1"
                  replicas = 2
                }
                """.formatted(
                names().stream().map(name -> name + " = " + images.get(name)).collect(Collectors.joining(", ")),
                batch,
                memory,
                note,
                driverSettings()));
        if (hasParts) {
            text.append(block(
                    "resource", "fake_record.part", "for_each = fake_vm.all", "${each.key}-part", "each.value.ip"));
        }
        for (int index = 0; index < dependents.size(); index++) {
            text.append(blocks(dependents.get(index), dependents.get(Math.max(0, index - 1))));
        }
        return text.toString();
    }

    private String driverSettings() {
        return (acceptsKeys ? "accept_new_host_key = true" : "host_key = each.value.host_key")
                + (hasParts ? "\nparts = [fake_record.part[each.key]]" : "")
                + (readsFirstDependent
                        ? "\nprivate_address = " + dependents.getFirst().address() + "[each.key].note"
                        : "");
    }

    private String blocks(Dependent dependent, Dependent previous) {
        String vms = "for_each = fake_vm.all";
        String helper = "fake_record." + dependent.label() + "_helper";
        return switch (dependent.way()) {
            case VM -> instances(dependent, vms, "each.key", "each.value.ip");
            case LOCAL -> instances(dependent, "for_each = local.ips", "each.key", "each.value");
            case HOST -> instances(dependent, "for_each = host.all", "each.key", "each.value.address");
            case PREVIOUS -> instances(dependent, "for_each = " + previous.address(), "each.key", "each.value.note");
            case DEPENDS_ON -> instances(dependent, vms + "\ndepends_on = [fake_vm.all]", "each.key", "each.value.ip");
            case SPLAT ->
                instances(
                        dependent,
                        "count = length(fake_vm.all)",
                        "keys(local.images)[count.index]",
                        "element(values(fake_vm.all)[*].ip, count.index)");
            case DATA ->
                block("data", helper, vms, "${each.key}", "each.value.ip")
                        + instances(dependent, "for_each = data." + helper, "each.key", "each.value.note");
            case UNCHANGED ->
                block("resource", helper, vms, "${each.key}-helper", "1")
                        + instances(
                                dependent,
                                "for_each = " + helper,
                                "trimsuffix(each.value.id, \"-helper\")",
                                "fake_vm.all[each.key].ip");
            case MODULE -> """
                    module "%s" {
                      source  = "./records"
                      objects = { for key, ip in local.ips : key => { name = "%s", note = ip } }
                    }
                    """.formatted(dependent.label(), name(dependent, "key", "ip"));
        };
    }

    private String instances(Dependent dependent, String repetition, String node, String ip) {
        return block("resource", dependent.address(), repetition, name(dependent, node, ip), ip);
    }

    private String name(Dependent dependent, String node, String ip) {
        return "${" + node + "}-" + dependent.label() + "-" + suffix + (dependent.isReplaced() ? "-${" + ip + "}" : "");
    }

    private static String block(String mode, String address, String repetition, String name, String note) {
        return "%s \"%s\" {\n%s\nname = \"%s\"\nnote = %s\n}\n"
                .formatted(mode, address.replace(".", "\" \""), repetition, name, note);
    }
}
