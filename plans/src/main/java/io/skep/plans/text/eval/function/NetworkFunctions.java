package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.TEXT;
import static io.skep.plans.text.eval.function.ParameterType.WHOLE;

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
                    .takes(TEXT, "prefix")
                    .takes(WHOLE, "hostnum")
                    .gives(with ->
                            new Text(host(with, prefix(with), with.number(1).toBigIntegerExact()))),
            Function.named("cidrnetmask").takes(TEXT, "prefix").gives(NetworkFunctions::mask),
            Function.named("cidrsubnet")
                    .takes(TEXT, "prefix")
                    .takes(WHOLE, "newbits")
                    .takes(WHOLE, "netnum")
                    .gives(with -> new Text(
                            subnet(prefix(with), with.whole(1), with.number(2).toBigIntegerExact())
                                    .toCompressedString())),
            Function.named("cidrsubnets")
                    .takes(TEXT, "prefix")
                    .rest(WHOLE, "newbits")
                    .gives(NetworkFunctions::subnets));

    /** Terraform rejects leading zeros in IPv4 addresses, because other programs read them as octal. */
    private static final Pattern LEADING_ZERO = Pattern.compile("(?:^|\\.)0\\d");

    private NetworkFunctions() {}

    private static Cidr prefix(FunctionArguments with) {
        String text = with.text(0);
        return Cidr.parse(text)
                .filter(block -> block.isIpv6()
                        || !(text.contains(":") || LEADING_ZERO.matcher(text).find()))
                .orElseThrow(() -> FunctionArguments.wrong(0, "The value must be a network prefix in CIDR notation, such as \"10.0.0.0/16\"."));
    }

    private static String host(FunctionArguments with, Cidr prefix, BigInteger number) {
        BigInteger size = prefix.size();
        BigInteger offset = number.signum() < 0 ? size.add(number) : number;
        if (offset.signum() < 0 || offset.compareTo(size) >= 0) {
            throw FunctionArguments.wrong(1, "The prefix " + with.text(0) + " has no host number " + number + ".");
        }
        return prefix.address(offset);
    }

    private static Value mask(FunctionArguments with) {
        Cidr prefix = prefix(with);
        if (prefix.isIpv6()) {
            throw FunctionArguments.wrong(0, "Only IPv4 prefixes have a netmask.");
        }
        BigInteger ones = BigInteger.ONE.shiftLeft(prefix.bits()).subtract(BigInteger.ONE);
        return new Text(new Cidr(ones, prefix.bits(), prefix.prefixLength()).address(BigInteger.ZERO));
    }

    private static Cidr subnet(Cidr prefix, int moreBits, BigInteger number) {
        int free = prefix.hostBits() - moreBits;
        if (moreBits < 0 || free < 0) {
            throw FunctionArguments.wrong(
                    1,
                    "The prefix " + prefix.toCompressedString() + " cannot be extended by " + moreBits + " bits.");
        }
        if (number.signum() < 0 || number.bitLength() > moreBits) {
            throw FunctionArguments.wrong(2, "A prefix extension of " + moreBits + " bits has no subnet number " + number + ".");
        }
        BigInteger network = prefix.network().add(number.shiftLeft(free));
        return new Cidr(network, prefix.bits(), prefix.prefixLength() + moreBits);
    }

    private static Value subnets(FunctionArguments with) {
        Cidr prefix = prefix(with);
        BigInteger end = prefix.end();
        BigInteger next = prefix.network();
        List<Value> subnets = new ArrayList<>();
        for (int index = 1; index < with.count(); index++) {
            int free = prefix.hostBits() - with.whole(index);
            if (free < 0 || with.whole(index) < 1) {
                throw FunctionArguments.wrong(
                        index, "The prefix " + prefix.toCompressedString() + " cannot be extended by this number of bits.");
            }
            BigInteger size = BigInteger.ONE.shiftLeft(free);
            BigInteger network =
                    next.add(size).subtract(BigInteger.ONE).divide(size).multiply(size);
            if (network.add(size).compareTo(end) > 0) {
                throw FunctionArguments.wrong(index, "Not enough address space is left in " + prefix.toCompressedString() + ".");
            }
            subnets.add(new Text(new Cidr(network, prefix.bits(), prefix.bits() - free).toCompressedString()));
            next = network.add(size);
        }
        return new Value.Items(subnets);
    }
}
