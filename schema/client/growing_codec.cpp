#include "schema/client/growing_codec.hpp"

namespace parley::wire {

client_body read_grow(schema::ClientFrame::Grow::Reader x) {
  auto body = read_content(x.getContent());
  if (!body)
    return unknown{static_cast<uint16_t>(schema::ClientFrame::GROW)};
  grow result{{}, {}, x.getCounter(), static_cast<grow_step>(x.getStep()), x.getOffset(), *body};
  if (x.getTo().isUser())
    result.user = view(x.getTo().getUser());
  else
    result.conversation = read_id<conversation_id>(x.getTo().getConversation());
  return result;
}

void write_grow(schema::ClientFrame::Grow::Builder out, const grow& x) {
  if (x.user.empty())
    write_id(out.getTo().initConversation(), x.conversation);
  else
    set_text(out.getTo().initUser(count_of(x.user)), x.user);
  out.setCounter(x.counter);
  out.setStep(static_cast<schema::ClientFrame::Grow::Step>(x.step));
  out.setOffset(x.offset);
  write_content(out.initContent(), x.content);
}

read_growing read_growing_request(schema::ClientFrame::GrowingRequest::Reader x) {
  return {read_id<conversation_id>(x.getConversation()), read_id<user_id>(x.getSender()),
          x.getCounter()};
}

void write_growing_request(schema::ClientFrame::GrowingRequest::Builder out,
                           const read_growing& x) {
  write_id(out.initConversation(), x.conversation);
  write_id(out.initSender(), x.sender);
  out.setCounter(x.counter);
}

piece read_piece(schema::ServerFrame::Piece::Reader x) {
  return {read_id<conversation_id>(x.getConversation()),
          read_id<user_id>(x.getSender()),
          view(x.getSenderName()),
          x.getCounter(),
          x.getOffset(),
          view(x.getText()),
          x.getReplyTo(),
          x.getOver()};
}

void write_piece(schema::ServerFrame::Piece::Builder out, const piece& x) {
  write_id(out.initConversation(), x.conversation);
  write_id(out.initSender(), x.sender);
  set_text(out.initSenderName(count_of(x.sender_name)), x.sender_name);
  out.setCounter(x.counter);
  out.setOffset(x.offset);
  set_text(out.initText(count_of(x.text)), x.text);
  out.setReplyTo(x.reply_to);
  out.setOver(x.over);
}

} // namespace parley::wire
