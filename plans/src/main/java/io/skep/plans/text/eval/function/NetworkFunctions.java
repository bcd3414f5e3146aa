package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.INTEGER;
import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Text;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The {@code cidr*} functions, which calculate with IPv4 and IPv6 network prefixes (RFC 4632, RFC 5952). */
final class NetworkFunctions {

    static final List<Function> ALL = List.of(
            Function.named("cidrhost")
                    .param(TEXT, "prefix")
                    .param(INTEGER, "hostnum")
                    .implementedBy(args -> new Text(
                            host(args, parsePrefix(args), args.number(1).toBigIntegerExact()))),
            Function.named("cidrcontains")
                    .param(TEXT, "prefix")
                    .param(TEXT, "address_or_prefix")
                    .implementedBy(NetworkFunctions::contains),
            Function.named("cidrnetmask").param(TEXT, "prefix").implementedBy(NetworkFunctions::netmask),
            Function.named("cidrsubnet")
                    .param(TEXT, "prefix")
                    .param(INTEGER, "newbits")
                    .param(INTEGER, "netnum")
                    .implementedBy(args -> new Text(subnet(
                                    parsePrefix(args),
                                    args.integer(1),
                                    args.number(2).toBigIntegerExact())
                            .toCompressedString())),
            Function.named("cidrsubnets")
                    .param(TEXT, "prefix")
                    .varargs(INTEGER, "newbits")
                    .implementedBy(NetworkFunctions::subnets));

    /** Terraform rejects leading zeros in IPv4 addresses, because other programs read them as octal. */
    private static final Pattern LEADING_ZERO = Pattern.compile("(?:^|\\.)0\\d");

    private NetworkFunctions() {}

    private static Cidr parsePrefix(FunctionArguments args) {
        String text = args.text(0);
        return Cidr.parse(text)
                .filter(block -> block.isIpv6()
                        || !(text.contains(":") || LEADING_ZERO.matcher(text).find()))
                .orElseThrow(() -> OperandException.invalidArgument(
                        0, "The value must be a network prefix in CIDR notation, such as \"10.0.0.0/16\"."));
    }

    private static String host(FunctionArguments args, Cidr prefix, BigInteger number) {
        BigInteger size = prefix.size();
        BigInteger offset = number.signum() < 0 ? size.add(number) : number;
        if (offset.signum() < 0 || offset.compareTo(size) >= 0) {
            throw OperandException.invalidArgument(
                    1, "The prefix " + args.text(0) + " has no host number " + number + ".");
        }
        return prefix.address(offset);
    }

    private static Value contains(FunctionArguments args) {
        Cidr prefix = parsePrefix(args);
        return new Value.Bool(prefix.contains(Cidr.parseBlockOrAddress(args.text(1))
                .filter(inner -> inner.isIpv6() == prefix.isIpv6())
                .orElseThrow(() -> OperandException.invalidArgument(
                        1, "The value must be an address or a prefix of the same IP version."))));
    }

    private static Value netmask(FunctionArguments args) {
        Cidr prefix = parsePrefix(args);
        if (prefix.isIpv6()) {
            throw OperandException.invalidArgument(0, "Only IPv4 prefixes have a netmask.");
        }
        BigInteger ones = BigInteger.ONE.shiftLeft(prefix.bits()).subtract(BigInteger.ONE);
        return new Text(new Cidr(ones, prefix.bits(), prefix.prefixLength()).address(BigInteger.ZERO));
    }

    private static Cidr subnet(Cidr prefix, int newBits, BigInteger number) {
        int hostBits = prefix.hostBits() - newBits;
        if (newBits < 0 || hostBits < 0) {
            throw OperandException.invalidArgument(
                    1, "The prefix " + prefix.toCompressedString() + " cannot be extended by " + newBits + " bits.");
        }
        if (number.signum() < 0 || number.bitLength() > newBits) {
            throw OperandException.invalidArgument(
                    2, "A prefix extension of " + newBits + " bits has no subnet number " + number + ".");
        }
        BigInteger network = prefix.network().add(number.shiftLeft(hostBits));
        return new Cidr(network, prefix.bits(), prefix.prefixLength() + newBits);
    }

    private static Value subnets(FunctionArguments args) {
        Cidr prefix = parsePrefix(args);
        BigInteger end = prefix.end();
        BigInteger next = prefix.network();
        List<Value> subnets = new ArrayList<>();
        for (int index = 1; index < args.count(); index++) {
            int hostBits = prefix.hostBits() - args.integer(index);
            if (hostBits < 0 || args.integer(index) < 1) {
                throw OperandException.invalidArgument(
                        index,
                        "The prefix " + prefix.toCompressedString() + " cannot be extended by this number of bits.");
            }
            BigInteger size = BigInteger.ONE.shiftLeft(hostBits);
            BigInteger network =
                    next.add(size).subtract(BigInteger.ONE).divide(size).multiply(size);
            if (network.add(size).compareTo(end) > 0) {
                throw OperandException.invalidArgument(
                        index, "Not enough address space is left in " + prefix.toCompressedString() + ".");
            }
            subnets.add(new Text(new Cidr(network, prefix.bits(), prefix.bits() - hostBits).toCompressedString()));
            next = network.add(size);
        }
        return new Value.Items(subnets);
    }
}
