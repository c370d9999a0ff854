#!/bin/sh
# Tests the library's jar for Android 8 (API level 26): SqliteStore under Robolectric, D8 on all
# classes, and R8 on a small app, whose shrunk classes then run on the JVM.
set -eu
here=$(realpath "$(dirname "$0")")
root=$(realpath "$here/../../../..")
"$here/../install.sh"
# shellcheck source=tools/sdk/fresh/node.sh
. "$root/tools/sdk/fresh/node.sh"

run_java() { java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms1g "$@"; }

"$here/../mvn.sh" -f "$here" dependency:copy-dependencies -DoutputDirectory="$work/tools"
"$here/../mvn.sh" dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory="$work/app"
cp "$here"/../target/parley-chat-*.jar app
mv tools/android-all-instrumented-*.jar .
mv tools/android-all-*.jar android.jar
mv tools/builder-*.jar r8.jar
for archive in tools/*.aar; do
  jar xf "$archive" classes.jar
  mv classes.jar "$archive.jar"
done

classes='classes:app/*:tools/*:android.jar'
javac -proc:none -nowarn -cp "$classes" -d classes "$here/SqliteStoreTest.java"
PATH=$programs:$PATH run_java -cp "$classes" --enable-native-access=ALL-UNNAMED \
  -Drobolectric.conscryptMode=OFF -Drobolectric.offline=true -Drobolectric.dependency.dir=. \
  -Dreleased="$here/../src/test/resources/store-0.3.0" org.junit.runner.JUnitCore SqliteStoreTest

jdk=$(dirname "$(dirname "$(realpath "$(command -v javac)")")")
run_java -cp r8.jar com.android.tools.r8.D8 --release --min-api 26 --lib android.jar --lib "$jdk" \
  --output d8.zip app/*.jar

# Android's build passes the rules of each jar to R8 in the same way.
javac --release 8 -nowarn -cp 'app/*' -d . "$root/tools/sdk/fresh/app/Notes.java"
for library in app/*.jar; do jar xf "$library" META-INF/proguard; done
echo '-keep class Notes { public static void main(...); }' | cat - META-INF/proguard/* >rules.pro
# Maven selects okhttp-jvm, which has no rules for its optional TLS providers.
echo '-dontwarn org.bouncycastle.jsse.**, org.conscrypt.**, org.openjsse.**' >>rules.pro
shrink() { run_java -cp r8.jar com.android.tools.r8.R8 --pg-conf rules.pro "$@" Notes.class app/*.jar; }
shrink --min-api 26 --lib android.jar --lib "$jdk" --output r8.zip
shrink --classfile --lib "$jdk" --output shrunk.jar
shows_history_offline "Kotlin, shrunk by R8" java -cp shrunk.jar Notes
