// The most used emoji under their common short names. They need no download.

const table = `
+1 👍 -1 👎 heart ❤️ joy 😂 tada 🎉 pray 🙏 fire 🔥 eyes 👀 smile 😄 grinning 😀 grin 😁 laughing 😆
sweat_smile 😅 rofl 🤣 slight_smile 🙂 upside_down 🙃 wink 😉 blush 😊 innocent 😇 heart_eyes 😍 star_struck 🤩
kiss 😘 yum 😋 tongue 😛 hugs 🤗 shush 🤫 thinking 🤔 neutral 😐 smirk 😏 unamused 😒 roll_eyes 🙄 grimacing 😬
relieved 😌 pensive 😔 sleeping 😴 mask 😷 sick 🤒 hot 🥵 cold 🥶 exploding_head 🤯 party 🥳 sunglasses 😎 nerd 🤓
confused 😕 worried 😟 open_mouth 😮 flushed 😳 pleading 🥺 cry 😢 sob 😭 scream 😱 weary 😩 angry 😠 rage 😡
skull 💀 poop 💩 ghost 👻 robot 🤖 see_no_evil 🙈 wave 👋 ok_hand 👌 victory ✌️ crossed_fingers 🤞 point_up ☝️
point_right 👉 fist ✊ clap 👏 raised_hands 🙌 handshake 🤝 muscle 💪 facepalm 🤦 shrug 🤷 broken_heart 💔
blue_heart 💙 green_heart 💚 100 💯 boom 💥 zzz 💤 sparkles ✨ star ⭐ zap ⚡ sun ☀️ moon 🌙 rain 🌧️ snowflake ❄️
rainbow 🌈 rose 🌹 seedling 🌱 clover 🍀 dog 🐶 cat 🐱 panda 🐼 unicorn 🦄 bug 🐛 apple 🍎 pizza 🍕 burger 🍔
ramen 🍜 dumpling 🥟 cake 🍰 birthday 🎂 coffee ☕ tea 🍵 beer 🍺 wine 🍷 gift 🎁 red_envelope 🧧 balloon 🎈
trophy 🏆 soccer ⚽ dart 🎯 music 🎵 rocket 🚀 car 🚗 bike 🚲 train 🚆 airplane ✈️ house 🏠 mountain ⛰️ earth 🌍
phone 📱 computer 💻 camera 📷 bulb 💡 book 📖 memo 📝 calendar 📅 chart 📈 pushpin 📌 lock 🔒 key 🔑 wrench 🔧
money 💰 bell 🔔 hourglass ⌛ check ✅ x ❌ warning ⚠️ question ❓ exclamation ❗ thumbsup 👍 thumbsdown 👎`;

export const commonEmoji = new Map([...table.matchAll(/(\S+) (\S+)/g)].map(([, name, emoji]) => [name!, emoji!]));
